package dev.ordeal.target.redis;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * The view of one node: commands go to the master that its Sentinel names. Without a Sentinel, they
 * go to a server that says it is the master.
 */
final class RedisNode implements AutoCloseable {
  private static final int MILLIS = 2_000;
  private static final String VERSION = "redis_version:";

  private final ClientView view;
  private final Optional<Jedis> sentinel;
  private final Map<String, Jedis> servers = new HashMap<>();

  /** The nodes in the order in which they are asked: its own first, then the last master. */
  private final List<String> candidates = new ArrayList<>();

  /** Connects to the Sentinel, or else to the server. */
  RedisNode(ClientView view) {
    this.view = view;
    this.sentinel =
        Optional.ofNullable(view.addresses().get(view.node()).get(RedisTarget.SENTINEL))
            .map(RedisNode::connect);
    sentinel.orElseGet(() -> server(view.node())).ping();
    view.nodes()
        .forEach(node -> candidates.add(node.equals(view.node()) ? 0 : candidates.size(), node));
  }

  private static Jedis connect(HostPort address) {
    return new Jedis(address.host(), address.port(), MILLIS);
  }

  /** Returns the node that counts as the master. */
  String master() throws IOException {
    if (sentinel.isPresent()) {
      return namedBy(sentinel.get());
    }
    String master =
        candidates.stream()
            .filter(this::isMaster)
            .findFirst()
            .orElseThrow(() -> new IOException("no node says that it is the master"));
    if (!master.equals(view.node())) {
      Collections.swap(candidates, 1, candidates.indexOf(master));
    }
    return master;
  }

  private synchronized boolean isMaster(String node) {
    try {
      return server(node).info("replication").contains("role:master");
    } catch (JedisConnectionException down) {
      Optional.ofNullable(servers.remove(node)).ifPresent(Jedis::close);
      return false;
    }
  }

  private String namedBy(Jedis asked) throws IOException {
    List<String> master = asked.sentinelGetMasterAddrByName(RedisTarget.MASTER);
    if (master == null || !view.nodes().contains(master.get(0))) {
      throw new IOException("its Sentinel names no node as master, but " + master);
    }
    return master.get(0);
  }

  /** Returns a connection to a server, which stays open. */
  synchronized Jedis server(String node) {
    return servers.computeIfAbsent(node, this::logIn);
  }

  /** The user's servers may ask for a password, which is in the variable of {@code redis-cli}. */
  private Jedis logIn(String node) {
    HostPort address = view.address(node, RedisTarget.REDIS);
    String password = sentinel.isPresent() ? null : System.getenv("REDISCLI_AUTH");
    return password == null || password.isEmpty()
        ? connect(address)
        : new Jedis(
            address.host(),
            address.port(),
            DefaultJedisClientConfig.builder().timeoutMillis(MILLIS).password(password).build());
  }

  /**
   * Returns whether the server is the master or its replica and in touch with it, and whether its
   * Sentinel could replace the master.
   *
   * @throws IOException if not, with the reason
   */
  boolean isReady() throws IOException {
    String master = master();
    if (sentinel.isEmpty() && candidates.stream().filter(this::isMaster).count() > 1) {
      throw new IOException("several nodes say that they are the master");
    }
    String replication = server(view.node()).info("replication");
    boolean ready =
        view.node().equals(master)
            ? replication.contains("role:master")
                && (sentinel.isEmpty()
                    || replication.contains("connected_slaves:" + (view.nodes().size() - 1)))
            : (sentinel.isEmpty() || replication.contains("master_host:" + master))
                && replication.contains("master_link_status:up");
    if (!ready) {
      throw new IOException("the master is " + master + ", but the replication is not complete");
    }
    if (sentinel.isPresent() && !knowsAllNodes(sentinel.get())) {
      throw new IOException("its Sentinel does not know all replicas and other Sentinels yet");
    }
    return true;
  }

  /** A Sentinel asks the master for its replicas only every ten seconds. */
  private boolean knowsAllNodes(Jedis asked) {
    Map<String, String> known = asked.sentinelMaster(RedisTarget.MASTER);
    int others = view.nodes().size() - 1;
    return Integer.parseInt(known.get("num-slaves")) >= others
        && Integer.parseInt(known.get("num-other-sentinels")) >= others;
  }

  static void save(ClientView view) {
    try (Jedis server = connect(view.address(RedisTarget.REDIS))) {
      server.save();
    }
  }

  /** Begins to rewrite the append-only file, which goes on beside later writes. */
  static void rewriteLog(ClientView view) {
    try (Jedis server = connect(view.address(RedisTarget.REDIS))) {
      server.bgrewriteaof();
    }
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
    sentinel.ifPresent(Jedis::close);
    servers.values().forEach(Jedis::close);
  }
}
