package dev.ordeal.target.jgroups;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.FixedBug;
import dev.ordeal.harness.target.FixedBug.Symptom;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.PublishedFinding;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.harness.target.VersionStep;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.target.Findings;
import dev.ordeal.target.raft.AdminClient;
import dev.ordeal.target.raft.ApplySetting;
import dev.ordeal.target.raft.ManagedRaftTarget;
import dev.ordeal.target.raft.RaftClient;
import dev.ordeal.target.raft.RaftTarget;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;
import java.util.Optional;

/**
 * A cluster of small servers that replicate a map with jgroups-raft, as published on Maven Central.
 *
 * @param settings the version on trial, how clients read, and how its protocols are configured
 */
public record JGroupsRaftTarget(Settings settings) implements ManagedRaftTarget {
  static final String CLIENT = "client";
  static final String PEER = "peer";

  private static final String PROTOCOLS = "protocols.xml";
  private static final String LINKS = "links.properties";
  private static final int HEAP_MEGABYTES = 96;

  private static final Setting<String> VERSION =
      RaftTarget.versionSetting("1.1.4.Final", "1\\.\\d{1,3}\\.\\d{1,3}(\\.\\w+)?");

  private static final Setting<JGroupsReads> READS =
      new Setting<>(
          "reads",
          ValueType.oneOf(JGroupsReads.class),
          JGroupsReads.LOG,
          "Read by a command in the log, by a read-only command, or from the local node (may be"
              + " stale)");

  static final Setting<Integer> TIMEOUT =
      new Setting<>(
          "timeout",
          ValueType.whole(200, 60_000),
          2_000,
          "How long in ms a member may be silent before the others elect a leader without it");

  private static final Setting<String> MACHINE =
      new Setting<>(
          "machine",
          ValueType.oneOf("own", "library"),
          "own",
          "Replicate a map of ours, or the library's ReplicatedStateMachine");

  static final Setting<Integer> LOG_SIZE =
      new Setting<>(
          "log-size",
          ValueType.whole(1, 1_000_000),
          1_000_000,
          "After how many bytes of commands a node takes a snapshot (max_log_size)");

  static final Setting<Boolean> FSYNC =
      new Setting<>(
          "fsync", ValueType.flag(), false, "Whether a node syncs its log to disk (log_use_fsync)");

  static final Setting<Integer> RESEND =
      new Setting<>(
          "resend",
          ValueType.whole(10, 60_000),
          1_000,
          "After how many idle ms a leader sends missing entries (resend_interval)");

  static final Setting<Boolean> PRE_VOTE =
      new Setting<>(
          "pre-vote",
          ValueType.flag(),
          false,
          "Whether elections use ELECTION2, which asks before it starts one");

  /** Rejects a way to read that the version does not have. */
  public JGroupsRaftTarget {
    if (settings.get(READS) == JGroupsReads.GET && !hasGet(settings)) {
      throw new IllegalArgumentException(
          "reads=get needs jgroups-raft 1.1.2 or newer, found " + settings.get(VERSION));
    }
  }

  private static boolean hasGet(Settings settings) {
    return !settings.get(VERSION).matches("1\\.(0\\.\\d+|1\\.[01])(\\.\\w+)?");
  }

  /** The newest version, with linearizable reads. */
  public JGroupsRaftTarget() {
    this(
        Settings.of(
            VERSION,
            READS,
            TIMEOUT,
            MACHINE,
            LOG_SIZE,
            FSYNC,
            RESEND,
            PRE_VOTE,
            ApplySetting.BLOCKING.setting(),
            UPGRADE_TO));
  }

  @Override
  public JGroupsRaftTarget with(Settings chosen) {
    return new JGroupsRaftTarget(chosen);
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of(
        new Variation<>(MACHINE, List.of("library")),
        new Variation<>(READS, List.of(hasGet(settings) ? JGroupsReads.GET : JGroupsReads.LOG)),
        new Variation<>(LOG_SIZE, List.of(50, 200, 1_000)),
        new Variation<>(RESEND, List.of(100)),
        new Variation<>(PRE_VOTE, List.of(true)),
        new Variation<>(TIMEOUT, List.of(1_000)),
        ApplySetting.BLOCKING);
  }

  @Override
  public Optional<String> unpromised(Fault fault) {
    return fault.family().equals("power") && !settings.get(FSYNC)
        ? Optional.of("without fsync=true, the library does not sync its log to disk")
        : Optional.empty();
  }

  /** JGroups discards the messages of another minor version. */
  @Override
  public Optional<String> upgradeRefusal() {
    return ManagedRaftTarget.super
        .upgradeRefusal()
        .or(() ->
            upgraded()
                .map(next ->
                    new VersionStep(jgroupsVersion(), ((JGroupsRaftTarget) next).jgroupsVersion()))
                .filter(step -> !step.isPatch())
                .map(step ->
                    "jgroups-raft has no rolling upgrade from %s to %s: they bring JGroups %s and %s, whose minor versions must be the same"
                        .formatted(version(), upgradeTo().orElseThrow(), step.from(), step.to())));
  }

  private String jgroupsVersion() {
    return library().entries().stream()
        .map(jar -> jar.getFileName().toString())
        .filter(name -> name.matches("jgroups-\\d.*"))
        .map(name -> name.replaceAll("^jgroups-|\\.jar$", ""))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public List<Task> maintenance() {
    return List.of(AdminClient.SNAPSHOT);
  }

  @Override
  public boolean startsBeforeJoining() {
    return false;
  }

  @Override
  public boolean overlapsRemovals() {
    return false;
  }

  @Override
  public List<FixedBug> fixedBugs() {
    return List.of(
        new FixedBug("jgroups-raft-259", "1.0.12.Final", "1.0.13.Final", Symptom.STANDSTILL),
        new FixedBug("jgroups-raft-280", "1.0.13.Final", "1.0.14.Final", Symptom.STANDSTILL));
  }

  @Override
  public Optional<String> artifact() {
    return Optional.of("org.jgroups:jgroups-raft");
  }

  @Override
  public String name() {
    return "jgroups-raft";
  }

  @Override
  public String description() {
    return "A map replicated by jgroups-raft, downloaded from Maven Central";
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port(CLIENT, 9000, Port.Role.CLIENT), new Port(PEER, 7800, Port.Role.PEER));
  }

  @Override
  public ClassPath library() {
    return ClassPath.maven(
        "org.jgroups:jgroups-raft:" + version(), "org.slf4j:slf4j-simple:2.0.17");
  }

  @Override
  public Launch launch(NodeView view) {
    JavaProgram server =
        server("dev.ordeal.target.jgroups.node.RaftServer", HEAP_MEGABYTES)
            .property("org.slf4j.simpleLogger.showDateTime", "true")
            .property("org.slf4j.simpleLogger.dateTimeFormat", "HH:mm:ss.SSS")
            .arguments(
                view.node(),
                view.configDirectory() + "/" + PROTOCOLS,
                view.bind(CLIENT).toString());
    if (settings.get(MACHINE).equals("library")) {
      server = server.property("ordeal.machine", "library");
    }
    String protocols = ProtocolStack.of(view, settings);
    if (view.isAddressShared()) {
      return Launch.of(server.command(view)).file(PROTOCOLS, protocols);
    }
    server = server.arguments(view.configDirectory() + "/" + LINKS);
    return Launch.of(server.command(view))
        .file(PROTOCOLS, protocols)
        .file(LINKS, ProtocolStack.links(view));
  }

  @Override
  public List<PublishedFinding> findings() {
    return List.of(
        Findings.read(
            "jgroups-raft-251",
            "a node that lacks an acknowledged write is elected",
            "1.0.12.Final",
            "1.0.13.Final"));
  }

  @Override
  public Client client(int process, ClientView view) {
    String read =
        switch (settings.get(READS)) {
          case LOG -> "read";
          case GET -> "get";
          case LOCAL -> "peek";
        };
    return new RaftClient(view, CLIENT, read);
  }
}
