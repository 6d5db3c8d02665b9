package dev.ordeal.target.microraft;

import dev.ordeal.harness.target.ActionVariation;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.FixedBug;
import dev.ordeal.harness.target.FixedBug.Symptom;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.PublishedFinding;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.target.Findings;
import dev.ordeal.target.raft.ApplySetting;
import dev.ordeal.target.raft.ManagedRaftTarget;
import dev.ordeal.target.raft.RaftTarget;
import dev.ordeal.target.raft.RaftWatchClient;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.WatchWorkload;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A cluster of small servers that replicate a map with MicroRaft, as published on Maven Central.
 *
 * @param settings the version on trial, how clients read, time-outs and snapshots
 */
public record MicroRaftTarget(Settings settings) implements ManagedRaftTarget {
  private static final String CLIENT = "client";
  private static final String PEER = "peer";

  /** It exists before the first start, so that its name is on disk. */
  private static final String JOURNAL = "journal";

  private static final int HEAP_MEGABYTES = 96;

  private static final Setting<String> VERSION =
      RaftTarget.versionSetting("0.9", "\\d{1,3}\\.\\d{1,3}(\\.\\w+)?");

  private static final Setting<String> READS =
      new Setting<>(
          "reads",
          ValueType.oneOf("linearizable", "lease", "local", "log"),
          "linearizable",
          "Which query policy reads have; log replicates them like writes");

  private static final Setting<Integer> TIMEOUT =
      new Setting<>(
          "timeout",
          ValueType.whole(2, 60),
          10,
          "After how many seconds without a heartbeat the others elect a new leader");

  private static final Setting<Integer> SNAPSHOT_AFTER =
      new Setting<>(
          "snapshot-after",
          ValueType.whole(2, 50_000),
          500,
          "After how many commits a node takes a snapshot; 50000 is the library's default");

  private static final Setting<Integer> CHUNKS =
      new Setting<>(
          "chunks",
          ValueType.whole(1, 100),
          1,
          "Into how many chunks a snapshot is split, which a follower fetches from several nodes");

  private static final Setting<Integer> BATCH =
      new Setting<>(
          "batch",
          ValueType.whole(1, 1_000),
          1_000,
          "How many entries a leader sends in one request at most");

  private static final Setting<Boolean> CATCH_UP =
      new Setting<>(
          "catch-up",
          ValueType.flag(),
          false,
          "Whether a new member stays a learner until it has caught up");

  /** The newest version, with linearizable reads and the library's default time-outs. */
  public MicroRaftTarget() {
    this(
        Settings.of(
            VERSION,
            READS,
            TIMEOUT,
            SNAPSHOT_AFTER,
            CHUNKS,
            BATCH,
            CATCH_UP,
            ApplySetting.BLOCKING.setting(),
            UPGRADE_TO));
  }

  @Override
  public MicroRaftTarget with(Settings chosen) {
    return new MicroRaftTarget(chosen);
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of(
        new Variation<>(SNAPSHOT_AFTER, List.of(3, 10, 30)),
        new Variation<>(CHUNKS, List.of(3)),
        new Variation<>(BATCH, List.of(1, 3)),
        new Variation<>(READS, List.of("log")),
        new Variation<>(TIMEOUT, List.of(2, 5)),
        ApplySetting.BLOCKING);
  }

  @Override
  public List<ActionVariation> actionVariations() {
    return List.of(ActionVariation.of(ActionVariation.Use.MEMBERS, CATCH_UP, true));
  }

  @Override
  public Set<String> functions() {
    return Set.of("read", "write", "cas", "delete", "change", "watch", "read-local");
  }

  @Override
  public Client client(int process, ClientView view) {
    return view.workload().equals(WatchWorkload.NAME)
        ? new RaftWatchClient(view, CLIENT)
        : ManagedRaftTarget.super.client(process, view);
  }

  @Override
  public List<FixedBug> fixedBugs() {
    return List.of(new FixedBug("microraft-54", "0.7", "0.9", Symptom.STANDSTILL));
  }

  @Override
  public Optional<String> artifact() {
    return Optional.of("io.microraft:microraft");
  }

  @Override
  public String name() {
    return "microraft";
  }

  @Override
  public String description() {
    return "A map replicated by MicroRaft, downloaded from Maven Central";
  }

  @Override
  public ClassPath library() {
    return ClassPath.maven("io.microraft:microraft:" + version(), "org.slf4j:slf4j-simple:1.7.36");
  }

  @Override
  public Launch launch(NodeView view) {
    String members =
        view.nodes().stream()
            .map(member -> member + "=" + view.address(member, PEER))
            .collect(Collectors.joining(","));
    return Launch.of(
            server("dev.ordeal.target.microraft.node.MicroRaftServer", HEAP_MEGABYTES)
                .property("ordeal.catch-up", settings.get(CATCH_UP).toString())
                .arguments(
                    view.node()
                        + (view.joinsAt().isPresent() ? "~" + view.joinsAt().getAsLong() : ""),
                    members,
                    view.bind(CLIENT).toString(),
                    view.dataDirectory() + "/" + JOURNAL,
                    settings.get(READS),
                    settings.get(TIMEOUT).toString(),
                    settings.get(SNAPSHOT_AFTER).toString(),
                    settings.get(CHUNKS).toString(),
                    settings.get(BATCH).toString())
                .command(view))
        .dataFile(JOURNAL, "");
  }

  @Override
  public List<PublishedFinding> findings() {
    return List.of(
        Findings.read(
            "microraft-joined-reads",
            "a linearizable read relies on a heartbeat from before it",
            "0.7",
            "0.9"),
        Findings.read(
            "microraft-lease",
            "a leader whose clock is set back serves stale reads",
            "reads",
            "lease",
            "linearizable"));
  }
}
