// needs org.jgroups:jgroups:5.4.8.Final
package servers;

import org.jgroups.JChannel;
import org.jgroups.blocks.ReplicatedHashMap;

/** A replicated map on the default stack, which is UDP with multicast. */
public class JGroups extends org.example.servers.Server {
  public int nodes() { return 3; }

  /** It keeps its data in memory. */
  public String faults() { return "kill:one,partition"; }

  public static class Node {
    public static void main(String[] arguments) throws Exception {
      JChannel channel = new JChannel();
      ReplicatedHashMap<Long, Boolean> map = new ReplicatedHashMap<>(channel);
      map.setBlockingUpdates(true);
      channel.connect("items");
      map.start(10_000);
      Items.serve(request -> {
        if (channel.getView().size() < 2) throw new IllegalStateException("alone");
        if (request.equals("null")) return map.keySet().toString();
        map.put(Long.valueOf(request), true);
        return "[]";
      });
    }
  }
}
