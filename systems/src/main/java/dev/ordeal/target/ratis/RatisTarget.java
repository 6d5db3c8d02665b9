package dev.ordeal.target.ratis;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.FixedBug;
import dev.ordeal.harness.target.FixedBug.Symptom;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.target.raft.ApplySetting;
import dev.ordeal.target.raft.ManagedRaftTarget;
import dev.ordeal.target.raft.NamedNodes;
import dev.ordeal.target.raft.RaftTarget;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;
import java.util.Optional;

/**
 * A cluster of small servers that replicate a map with Apache Ratis, as published on Maven Central.
 *
 * @param settings the version on trial, how clients read and write, time-outs and snapshots
 */
public record RatisTarget(Settings settings) implements ManagedRaftTarget {
  private static final int HEAP_MEGABYTES = 192;

  private static final Setting<String> VERSION =
      RaftTarget.versionSetting("3.3.0", "3\\.\\d{1,3}\\.\\d{1,3}");

  private static final Setting<String> READS =
      new Setting<>(
          "reads",
          ValueType.oneOf("linearizable", "lease", "leader", "local", "log"),
          "linearizable",
          "Read linearizably, by lease, from the leader's memory (the library's default) or the"
              + " node's, or by a replicated command");

  private static final Setting<Integer> TIMEOUT =
      new Setting<>(
          "timeout",
          ValueType.whole(50, 30_000),
          150,
          "After how many ms without a leader a follower wants to be elected, at the earliest");

  private static final Setting<String> CALLS =
      new Setting<>(
          "calls",
          ValueType.oneOf("server", "client"),
          "server",
          "Hand requests to the node's server, or to the library's RaftClient, which repeats them");

  private static final Setting<Integer> SNAPSHOT_AFTER =
      new Setting<>(
          "snapshot-after",
          ValueType.whole(1, 400_000),
          500,
          "After how many log entries a node takes a snapshot");

  private static final Setting<Integer> SEGMENT =
      new Setting<>(
          "segment",
          ValueType.whole(128, 1 << 25),
          1 << 25,
          "How many bytes a segment of the log has at most");

  private static final Setting<Boolean> PURGE =
      new Setting<>(
          "purge",
          ValueType.flag(),
          false,
          "Whether a node deletes its log up to each snapshot, even if followers lack it");

  private static final Setting<Boolean> PRE_VOTE =
      new Setting<>(
          "pre-vote",
          ValueType.flag(),
          true,
          "Whether a node asks the others before it starts an election");

  /** The newest version, with linearizable reads. */
  public RatisTarget() {
    this(
        Settings.of(
            VERSION,
            READS,
            TIMEOUT,
            CALLS,
            SNAPSHOT_AFTER,
            SEGMENT,
            PURGE,
            PRE_VOTE,
            ApplySetting.ASYNCHRONOUS.setting(),
            UPGRADE_TO));
  }

  @Override
  public RatisTarget with(Settings chosen) {
    return new RatisTarget(chosen);
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of(
        new Variation<>(CALLS, List.of("client")),
        new Variation<>(READS, List.of("log", "lease")),
        new Variation<>(SNAPSHOT_AFTER, List.of(5, 20)),
        new Variation<>(SEGMENT, List.of(256, 1_024)),
        new Variation<>(PURGE, List.of(true)),
        new Variation<>(PRE_VOTE, List.of(false)),
        new Variation<>(TIMEOUT, List.of(1_000)),
        ApplySetting.ASYNCHRONOUS);
  }

  @Override
  public List<FixedBug> fixedBugs() {
    return List.of(
        new FixedBug("RATIS-2001", "3.0.1", "3.1.0", Symptom.STANDSTILL),
        new FixedBug("RATIS-2136", "3.1.0", "3.1.1", Symptom.CANNOT_START),
        new FixedBug("RATIS-2162", "3.1.1", "3.1.2", Symptom.STANDSTILL),
        new FixedBug("RATIS-2177", "3.1.2", "3.1.3", Symptom.CANNOT_START),
        new FixedBug("RATIS-2345", "3.2.0", "3.2.1", Symptom.STANDSTILL));
  }

  @Override
  public Optional<String> artifact() {
    return Optional.of("org.apache.ratis:ratis-server");
  }

  @Override
  public String name() {
    return "ratis";
  }

  @Override
  public String description() {
    return "A map replicated by Apache Ratis, downloaded from Maven Central";
  }

  @Override
  public ClassPath library() {
    return ClassPath.maven(
        "org.apache.ratis:ratis-server:" + version(),
        "org.apache.ratis:ratis-grpc:" + version(),
        // Not every patch release of this artifact can be downloaded.
        "org.apache.ratis:ratis-metrics-default:" + version().replaceFirst("\\d+$", "0"),
        "org.slf4j:slf4j-simple:2.0.17");
  }

  @Override
  public Launch launch(NodeView view) {
    JavaProgram server = server("dev.ordeal.target.ratis.node.RatisServer", HEAP_MEGABYTES);
    return NamedNodes.launch(view, server, settings);
  }
}
