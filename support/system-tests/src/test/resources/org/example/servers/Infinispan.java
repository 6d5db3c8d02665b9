// needs org.infinispan:infinispan-core:15.2.5.Final
package servers;

import java.util.ArrayList;
import org.infinispan.Cache;
import org.infinispan.configuration.cache.*;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.manager.DefaultCacheManager;
import org.infinispan.partitionhandling.PartitionHandling;

/** A replicated cache on the default stack, which is UDP with multicast. */
public class Infinispan extends org.example.servers.Server {
  public int nodes() { return 3; }

  /** It keeps its data in memory. */
  public String faults() { return "kill:one,partition"; }

  public static class Node {
    public static void main(String[] arguments) throws Exception {
      var manager = new DefaultCacheManager(GlobalConfigurationBuilder.defaultClusteredBuilder().build());
      ConfigurationBuilder items = new ConfigurationBuilder();
      items.clustering().cacheMode(CacheMode.REPL_SYNC)
          .partitionHandling().whenSplit(PartitionHandling.DENY_READ_WRITES);
      Cache<Long, Boolean> cache = manager.createCache("items", items.build());
      Items.serve(request -> {
        if (manager.getMembers().size() < 2) throw new IllegalStateException("alone");
        if (request.equals("null")) return new ArrayList<>(cache.keySet()).toString();
        cache.put(Long.valueOf(request), true);
        return "[]";
      });
    }
  }
}
