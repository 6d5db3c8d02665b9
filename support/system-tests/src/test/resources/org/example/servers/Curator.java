// needs org.apache.zookeeper:zookeeper:3.9.4
// needs org.apache.curator:curator-recipes:5.9.0
// needs com.h2database:h2:2.3.232
// needs io.dropwizard.metrics:metrics-core:4.2.37
// needs org.xerial.snappy:snappy-java:1.1.10.8
package servers;

import dev.ordeal.harness.target.*;
import java.sql.DriverManager;
import java.util.*;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;

/** n1 is ZooKeeper. n2 takes a lock there for each request, and keeps the set in H2. */
public class Curator extends org.example.servers.Server {
  public static class Node {
    public static void main(String[] hosts) throws Exception {
      var curator = CuratorFrameworkFactory.newClient(hosts[1] + ":7000", 2000, 1000, new RetryForever(100));
      curator.start();
      var database = DriverManager.getConnection("jdbc:h2:./data/db;WRITE_DELAY=0");
      database.createStatement().execute("create table if not exists items(n bigint)");
      Items.serve(request -> {
        InterProcessMutex lock = new InterProcessMutex(curator, "/lock");
        lock.acquire();
        try (var sql = database.createStatement()) {
          if (!request.equals("null")) sql.execute("insert into items values (" + request + ")");
          List<Long> all = new ArrayList<>();
          for (var rows = sql.executeQuery("select n from items"); rows.next(); ) all.add(rows.getLong(1));
          return all;
        } finally {
          lock.release();
        }
      });
    }
  }

  public int nodes() { return 2; }

  public Launch launch(NodeView view) throws Exception {
    if (view.node().equals("n2")) return super.launch(view);
    return Launch.of(
        java("org.apache.zookeeper.server.ZooKeeperServerMain")
            .property("zookeeper.admin.enableServer", "false")
            .arguments("" + PORT, "data", "500")
            .command(view));
  }

  public Connection connect(ClientView view) { return web(view.addresses().get("n2").get("client")); }
}
