package dev.ordeal.target.jraft;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.FixedBug;
import dev.ordeal.harness.target.FixedBug.Symptom;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.nemesis.Fault;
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
 * A cluster of small servers that replicate a map with SOFAJRaft, as published on Maven Central.
 *
 * @param settings the version on trial, how clients read, time-outs, and where the log is
 */
public record JRaftTarget(Settings settings) implements ManagedRaftTarget {
  private static final int HEAP_MEGABYTES = 128;

  private static final Setting<String> VERSION =
      RaftTarget.versionSetting("1.4.1", "1\\.\\d{1,3}\\.\\d{1,3}(\\.\\w+)?");

  private static final Setting<String> READS =
      new Setting<>(
          "reads",
          ValueType.oneOf("linearizable", "lease", "local", "log"),
          "linearizable",
          "Read by ReadIndex, by the leader's lease, from the local node, or by a replicated"
              + " command");

  private static final Setting<Integer> TIMEOUT =
      new Setting<>(
          "timeout",
          ValueType.whole(200, 60_000),
          1_000,
          "After how many ms without a leader a follower wants to be elected");

  private static final Setting<Integer> SNAPSHOTS =
      new Setting<>(
          "snapshots",
          ValueType.whole(1, 3_600),
          10,
          "How many seconds pass between snapshots; an hour is the library's default");

  private static final Setting<Boolean> SYNC_META =
      new Setting<>(
          "sync-meta",
          ValueType.flag(),
          false,
          "Whether a node waits until its term and its vote are on disk");

  private static final Setting<String> LOG =
      new Setting<>(
          "log",
          ValueType.oneOf("file", "rocksdb"),
          "file",
          "Where the log is: in a file of ours, or in RocksDB, the library's default");

  private static final Setting<Integer> BATCH =
      new Setting<>(
          "batch",
          ValueType.whole(1, 1_024),
          1_024,
          "How many entries a leader sends in one request at most");

  private static final Setting<Integer> CHUNK =
      new Setting<>(
          "chunk",
          ValueType.whole(1, 1 << 17),
          1 << 17,
          "How many bytes of a snapshot a follower fetches in one request at most");

  private static final Setting<Boolean> PIPELINE =
      new Setting<>(
          "pipeline",
          ValueType.flag(),
          true,
          "Whether a leader sends further entries before the last ones are confirmed");

  /** The newest version, with linearizable reads. */
  public JRaftTarget() {
    this(
        Settings.of(
            VERSION,
            READS,
            TIMEOUT,
            SNAPSHOTS,
            SYNC_META,
            LOG,
            BATCH,
            CHUNK,
            PIPELINE,
            ApplySetting.BLOCKING.setting(),
            UPGRADE_TO));
  }

  @Override
  public JRaftTarget with(Settings chosen) {
    return new JRaftTarget(chosen);
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of(
        new Variation<>(READS, List.of("log", "lease")),
        new Variation<>(SNAPSHOTS, List.of(1, 3)),
        new Variation<>(BATCH, List.of(1, 3)),
        new Variation<>(CHUNK, List.of(32)),
        new Variation<>(PIPELINE, List.of(false)),
        new Variation<>(TIMEOUT, List.of(500)),
        ApplySetting.BLOCKING);
  }

  @Override
  public Optional<String> unpromised(Fault fault) {
    if (fault.family().equals("power") && !settings.get(SYNC_META)) {
      return Optional.of("without sync-meta=true, a node does not sync its vote to disk");
    }
    return ManagedRaftTarget.super.unpromised(fault);
  }

  @Override
  public List<FixedBug> fixedBugs() {
    return List.of(new FixedBug("sofa-jraft-1241", "1.4.0", "1.4.1", Symptom.WRONG_ANSWER));
  }

  @Override
  public Optional<String> artifact() {
    return Optional.of("com.alipay.sofa:jraft-core");
  }

  @Override
  public String name() {
    return "sofa-jraft";
  }

  @Override
  public String description() {
    return "A map replicated by SOFAJRaft, downloaded from Maven Central";
  }

  @Override
  public ClassPath library() {
    return ClassPath.maven(
        "com.alipay.sofa:jraft-core:" + version(), "org.slf4j:slf4j-simple:1.7.36");
  }

  @Override
  public Launch launch(NodeView view) {
    // Up to 1.4.0, the library reads private fields of ArrayList and Throwable. If it cannot, a
    // refused connection ends an election before all nodes were asked.
    JavaProgram server =
        server("dev.ordeal.target.jraft.node.JRaftServer", HEAP_MEGABYTES)
            .options(
                "--add-opens=java.base/java.util=ALL-UNNAMED",
                "--add-opens=java.base/java.lang=ALL-UNNAMED");
    return NamedNodes.launch(view, server, settings);
  }
}
