// needs org.apache.cassandra:cassandra-all:5.0.5
package servers;

import com.datastax.driver.core.*;
import com.datastax.driver.core.policies.*;
import dev.ordeal.harness.target.*;
import java.net.InetSocketAddress;
import java.util.List;

public class Cassandra extends org.example.servers.Server {
  public int nodes() { return 3; }

  public Launch launch(NodeView view) {
    var jamm = classPath().entries().stream().filter(jar -> ("" + jar).contains("/jamm-")).findAny();
    JavaProgram node = java("org.apache.cassandra.service.CassandraDaemon")
        .options("-Xmx512m", "-ea", "-javaagent:" + jamm.orElseThrow(), "-Dcassandra-foreground")
        .options("-Dcassandra.storagedir=data", "-Dlogback.configurationFile=config/log.xml")
        .property("cassandra.config", "file://" + view.configDirectory() + "/cassandra.yaml");
    node = node.options(opens("jdk.internal.misc jdk.internal.ref sun.nio.ch java.io java.nio java.lang"))
        .options(opens("java.util.concurrent java.util.concurrent.atomic java.lang.reflect"));
    return Launch.of(node.command(view)).file("log.xml", """
        <configuration><appender name='out' class='ch.qos.logback.core.ConsoleAppender'>
        <encoder><pattern>%level %logger{0} %msg%n</pattern></encoder></appender>
        <root level='INFO'><appender-ref ref='out'/></root></configuration>""").file("cassandra.yaml", """
        {num_tokens: 1, auto_bootstrap: false, commitlog_sync: batch, endpoint_snitch: SimpleSnitch,
         partitioner: org.apache.cassandra.dht.Murmur3Partitioner, storage_port: 7001,
         native_transport_port: 7000, listen_address: %1$s, rpc_address: %1$s, seed_provider: [{class_name:
           org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: "%2$s"}]}]}
        """.formatted(view.bind("client").host(), view.address("n1", "peer")));
  }

  public Connection connect(ClientView view) {
    ((ch.qos.logback.classic.Logger) org.slf4j.LoggerFactory.getLogger("ROOT")).detachAndStopAllAppenders();
    var node = new InetSocketAddress(view.address("client").host(), PORT);
    Cluster cluster = Cluster.builder().addContactPointsWithPorts(node).withPort(PORT).withoutMetrics()
        .withQueryOptions(new QueryOptions().setConsistencyLevel(ConsistencyLevel.QUORUM))
        .withTimestampGenerator(ServerSideTimestampGenerator.INSTANCE)
        .withLoadBalancingPolicy(new WhiteListPolicy(new RoundRobinPolicy(), List.of(node))).build();
    Session session = cluster.connect();
    if (view.node().equals("n1")) {
      session.execute("create keyspace if not exists t"
          + " with replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
      session.execute("create table if not exists t.items(k int, n bigint, primary key (k, n))");
    }
    return new Connection() {
      public void add(long number) { session.execute("insert into t.items(k, n) values (0, ?)", number); }

      public List<Long> read() {
        return session.execute("select n from t.items where k = 0").all().stream().map(row -> row.getLong(0)).toList();
      }

      public void close() { cluster.closeAsync(); }
    };
  }
}
