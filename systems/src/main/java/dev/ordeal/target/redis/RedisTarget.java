package dev.ordeal.target.redis;

import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.InstalledTarget;
import dev.ordeal.harness.target.JoiningTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Library;
import dev.ordeal.harness.target.MaintainedTarget;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.PublishedFinding;
import dev.ordeal.harness.target.SearchableTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Redis with replicas, and a Sentinel on each node that replaces a master that seems to be down.
 *
 * @param settings when a write counts as acknowledged, and how long clients may hold a lock
 */
public record RedisTarget(Settings settings)
    implements InstalledTarget, SearchableTarget, MaintainedTarget, JoiningTarget {
  static final String REDIS = "redis";
  static final String SENTINEL = "sentinel";

  /** The name under which the sentinels know the master. */
  static final String MASTER = "main";

  /** The nodes that must have a write before a client counts it as acknowledged. */
  enum Writes {
    /** The master: Redis' default. */
    MASTER,
    /** Half of the replicas as well. */
    MAJORITY,
    /** Every replica as well. */
    ALL
  }

  private static final Setting<Writes> WRITES =
      new Setting<>(
          "writes",
          ValueType.oneOf(Writes.class),
          Writes.MASTER,
          "Confirm a write when the master has it, or wait for a majority or for all (WAIT)");

  private static final Setting<Duration> LEASE =
      new Setting<>(
          "lease",
          ValueType.duration(),
          Duration.ofMinutes(1),
          "How long a client may hold a lock");

  private static final Setting<String> FSYNC =
      new Setting<>(
          "fsync",
          ValueType.oneOf("everysec", "always"),
          "everysec",
          "When servers sync their log to disk (appendfsync)");

  /** With writes that the master confirms alone, Redis' default, and leases of a minute. */
  public RedisTarget() {
    this(Settings.of(WRITES, LEASE, FSYNC, ChosenImage.SETTING, FOLDER));
  }

  @Override
  public RedisTarget with(Settings chosen) {
    return new RedisTarget(chosen);
  }

  @Override
  public String name() {
    return "redis";
  }

  @Override
  public String description() {
    return "Redis with Sentinel, from Debian's packages; runs the workloads set and lock";
  }

  @Override
  public Optional<String> refusal(String workload) {
    return new Library("redis.clients:jedis:8.0.2", "redis.clients.jedis.Jedis")
        .missing("target " + name());
  }

  @Override
  public boolean replicatesOneLog() {
    return true;
  }

  @Override
  public Set<String> functions() {
    return Set.of("add", "read", "acquire", "release", "read-local");
  }

  @Override
  public List<Port> ports() {
    return List.of(
        new Port(REDIS, 6379, Port.Role.CLIENT), new Port(SENTINEL, 26379, Port.Role.CLIENT));
  }

  @Override
  public Image image() {
    return ChosenImage.of(settings).orElse(Image.debian("redis-server", "redis-sentinel"));
  }

  @Override
  public List<String> programs() {
    return List.of(REDIS, SENTINEL);
  }

  @Override
  public List<String> executables() {
    return List.of("redis-server", "redis-sentinel");
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of();
  }

  /** Sentinel promotes no replica that has not been in touch with the master since its start. */
  @Override
  public boolean servesWithMajority() {
    return false;
  }

  @Override
  public Optional<String> unpromised(Fault fault) {
    // While it waits for such an fsync, a server keeps confirmed writes in its own memory.
    boolean isSlow = fault.needs().contains(Capability.DISK_SLOW);
    return (fault.family().equals("power") || isSlow) && settings.get(FSYNC).equals("everysec")
        ? Optional.of("servers sync their log to disk only once a second")
        : Optional.empty();
  }

  @Override
  public Launch launch(NodeView view) {
    String redis = view.dataDirectory() + "/redis.conf";
    String sentinel = view.dataDirectory() + "/sentinel.conf";
    // Both rewrite their configuration when the master changes.
    Launch launch =
        Launch.together(
                view,
                Launch.Program.of(REDIS, "redis-server", redis),
                Launch.Program.of(SENTINEL, "redis-sentinel", sentinel))
            .dataFile("redis.conf", redisConfig(view))
            .dataFile("sentinel.conf", sentinelConfig(view))
            .withPeersByName();
    return fromChosenFolder(view, launch);
  }

  private String redisConfig(NodeView view) {
    String first = view.nodes().get(0);
    return """
    bind %s
    port 6379
    protected-mode no
    dir %s
    appendonly yes
        appendfsync %s
    replica-announce-ip %s
    """
            .formatted(
                view.bind(REDIS).host(), view.dataDirectory(), settings.get(FSYNC), view.node())
        + (view.node().equals(first) ? "" : "replicaof " + first + " 6379\n");
  }

  private static String sentinelConfig(NodeView view) {
    return """
    bind %s
    port 26379
    protected-mode no
    dir %s
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes
    sentinel announce-ip %s
    sentinel monitor main %s 6379 %d
    sentinel down-after-milliseconds main 1000
    sentinel failover-timeout main 5000
    """
        .formatted(
            view.bind(SENTINEL).host(),
            view.dataDirectory(),
            view.node(),
            view.nodes().get(0),
            view.nodes().size() / 2 + 1);
  }

  /**
   * Published by Kyle Kingsbury as "Jepsen: Redis", 2013, and by Martin Kleppmann as "How to do
   * distributed locking", 2016.
   */
  @Override
  public List<PublishedFinding> findings() {
    return List.of(
        new PublishedFinding(
            "redis-split-brain",
            "a master that is cut off confirms writes that are lost",
            "writes",
            "master",
            "all",
            new PublishedFinding.RealNodes(
                Map.of(
                    "workload", "set",
                    "nodes", "3",
                    // The partition outlasts a split vote, which Sentinels retry after 10 s.
                    "nemesis", "partition:leader@2s+14s",
                    "time-limit", "18s"))),
        new PublishedFinding(
            "redis-lock",
            "a lock ends too early if the master's clock jumps ahead",
            "lease",
            "4s",
            "1m",
            new PublishedFinding.RealNodes(
                Map.of(
                    "workload", "lock",
                    "hold", "2s",
                    "nodes", "3",
                    "nemesis", "clock:wall",
                    "interval", "3s",
                    "seed", "1",
                    "time-limit", "30s"))));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> {
      try (RedisNode node = new RedisNode(view)) {
        return node.isReady();
      }
    });
  }

  @Override
  public CompletionStage<String> version(ClientView view) {
    return Probe.ask(() -> {
      try (RedisNode node = new RedisNode(view)) {
        return node.version();
      }
    });
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return Probe.ask(() -> {
      try (RedisNode node = new RedisNode(view)) {
        return Map.of(MASTER, node.master());
      }
    });
  }

  @Override
  public List<Task> maintenance() {
    return List.of(
        new Task("snapshot", view -> RedisNode.save(view)),
        new Task("rewrite-log", view -> RedisNode.rewriteLog(view)));
  }

  @Override
  public Client client(int process, ClientView view) {
    int others = view.nodes().size() - 1;
    int replicas =
        switch (settings.get(WRITES)) {
          case MASTER -> 0;
          case MAJORITY -> (others + 1) / 2;
          case ALL -> others;
        };
    return new RedisClient(view, replicas, settings.get(LEASE));
  }

  @Override
  public Target joining() {
    return new JoinedRedis(this);
  }
}
