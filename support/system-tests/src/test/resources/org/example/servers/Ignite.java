// needs org.apache.ignite:ignite-core:2.17.0
package servers;

import dev.ordeal.harness.target.*;
import java.util.*;
import org.apache.ignite.*;
import org.apache.ignite.cache.*;
import org.apache.ignite.configuration.*;

/** A replicated cache whose nodes find each other by multicast, which is the default. */
public class Ignite extends org.example.servers.Server {
  public int nodes() { return 3; }

  /** It keeps its data in memory. */
  public String faults() { return "kill:one,partition"; }

  public Launch launch(NodeView view) {
    JavaProgram node = java("servers.Ignite$Node").property("IGNITE_UPDATE_NOTIFIER", "false");
    node = node.options(opens("java.io java.lang java.lang.invoke java.nio java.util java.util.concurrent"))
        .options(opens("java.util.concurrent.atomic java.util.concurrent.locks"))
        .options(opens("jdk.internal.access jdk.internal.misc sun.nio.ch"));
    return Launch.of(node.command(view));
  }

  public static class Node {
    public static void main(String[] arguments) throws Exception {
      var ignite = Ignition.start(new IgniteConfiguration());
      IgniteCache<Long, Boolean> cache = ignite.getOrCreateCache(new CacheConfiguration<Long, Boolean>("items")
          .setCacheMode(CacheMode.REPLICATED).setWriteSynchronizationMode(CacheWriteSynchronizationMode.FULL_SYNC));
      Items.serve(request -> {
        if (ignite.cluster().nodes().size() < 2) throw new IllegalStateException("alone");
        List<Long> all = new ArrayList<>();
        if (request.equals("null")) cache.forEach(entry -> all.add(entry.getKey()));
        else cache.put(Long.valueOf(request), true);
        return all;
      });
    }
  }
}
