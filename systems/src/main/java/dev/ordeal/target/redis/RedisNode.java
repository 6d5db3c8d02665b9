package dev.ordeal.target.redis;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.Jedis;

/** The view of one node: its Sentinel says who is the master, and commands go there. */
final class RedisNode implements AutoCloseable {
  private static final int MILLIS = 2_000;
  private static final String VERSION = "redis_version:";

  private final ClientView view;
  private final Jedis sentinel;
  private final Map<String, Jedis> servers = new HashMap<>();

  /** Connects to the Sentinel. */
  RedisNode(ClientView view) {
    this.view = view;
    this.sentinel = connect(view.address(RedisTarget.SENTINEL));
    sentinel.ping();
  }

  private static Jedis connect(HostPort address) {
    return new Jedis(address.host(), address.port(), MILLIS);
  }

  /** Returns the node that the Sentinel takes for the master. */
  String master() throws IOException {
    List<String> master = sentinel.sentinelGetMasterAddrByName(RedisTarget.MASTER);
    if (master == null || !view.nodes().contains(master.get(0))) {
      throw new IOException("its Sentinel names no node as master, but " + master);
    }
    return master.get(0);
  }

  /** Returns a connection to a server, which stays open. */
  synchronized Jedis server(String node) {
    return servers.computeIfAbsent(node, name -> connect(view.address(name, RedisTarget.REDIS)));
  }

  /**
   * Returns whether the server is the master or its replica, and in touch with it.
   *
   * @throws IOException if not, with the reason
   */
  boolean isReady() throws IOException {
    String master = master();
    String replication = server(view.node()).info("replication");
    boolean ready =
        view.node().equals(master)
            ? replication.contains("role:master")
                && replication.contains("connected_slaves:" + (view.nodes().size() - 1))
            : replication.contains("master_host:" + master)
                && replication.contains("master_link_status:up");
    if (!ready) {
      throw new IOException("the master is " + master + ", but the replication is not complete");
    }
    return true;
  }

  String version() {
    return server(view.node())
        .info("server")
        .lines()
        .filter(line -> line.startsWith(VERSION))
        .map(line -> line.substring(VERSION.length()))
        .findFirst()
        .orElse("");
  }

  @Override
  public synchronized void close() {
    sentinel.close();
    servers.values().forEach(Jedis::close);
  }
}
