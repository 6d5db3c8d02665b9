package dev.ordeal.target.zookeeper;

import dev.ordeal.harness.target.ActionVariation;
import dev.ordeal.harness.target.ActionVariation.Use;
import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.FixedBug;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.JavaImage;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.JoiningTarget;
import dev.ordeal.harness.target.LargeValueTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Library;
import dev.ordeal.harness.target.MaintainedTarget;
import dev.ordeal.harness.target.MembershipTarget;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.PublishedFinding;
import dev.ordeal.harness.target.SearchableTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.harness.target.VersionStep;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.WatchWorkload;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.zookeeper.version.Info;

/**
 * An ensemble of Apache ZooKeeper servers, as published on Maven Central. Each key is a znode.
 *
 * @param settings the version on trial, how clients read and write, and how servers are configured
 */
public record ZooKeeperTarget(Settings settings)
    implements SearchableTarget,
        LargeValueTarget,
        JoiningTarget,
        UpgradableTarget,
        MaintainedTarget,
        MembershipTarget {
  static final String CLIENT = "client";
  static final String QUORUM = "quorum";
  static final String ELECTION = "election";

  static final String GROUP = "ensemble";
  static final int CLIENT_PORT = 2181;
  static final int QUORUM_PORT = 2888;
  static final int ELECTION_PORT = 3888;
  private static final String CONFIG = "zoo.cfg";
  private static final String HOSTS = "hosts";
  private static final int HEAP_MEGABYTES = 192;

  /** The version that Ordeal was compiled with, whichever client the program has. */
  private static final String NEWEST = Info.MAJOR + "." + Info.MINOR + "." + Info.MICRO;

  private static final Setting<String> VERSION =
      new Setting<>(
          "version",
          ValueType.of("VERSION", Version::parse, same -> same),
          NEWEST,
          "Version of the servers, from Maven Central");

  private static final Setting<ZooKeeperReads> READS =
      new Setting<>(
          "reads",
          ValueType.oneOf(ZooKeeperReads.class),
          ZooKeeperReads.QUORUM,
          "Read after a quorum has answered, after a sync, or at once (may be stale)");

  static final Setting<Integer> TICK =
      new Setting<>(
          "tick",
          ValueType.whole(50, 10_000),
          500,
          "The servers' tickTime in ms; a leader without a quorum gives up after 4 ticks");

  static final Setting<String> FORCE_SYNC =
      new Setting<>(
          "force-sync",
          ValueType.oneOf("yes", "no"),
          "yes",
          "Whether servers sync writes to disk before they confirm them");

  private static final Setting<Boolean> REWATCH =
      new Setting<>(
          "rewatch",
          ValueType.flag(),
          true,
          "Whether clients restore their watches when they reconnect (else disableAutoWatchReset)");

  private static final Setting<ZooKeeperWrites> WRITES =
      new Setting<>(
          "writes",
          ValueType.oneOf(ZooKeeperWrites.class),
          ZooKeeperWrites.SINGLE,
          "Write by setData and create, or by a multi that contains one of them");

  static final Setting<Integer> SNAPSHOT_AFTER =
      new Setting<>(
          "snapshot-after",
          ValueType.whole(2, 100_000),
          100_000,
          "After how many transactions, at the latest, a server takes a snapshot (snapCount)");

  static final Setting<Double> LOG_SYNC =
      new Setting<>(
          "log-sync",
          ValueType.number(-1, 1),
          0.33,
          "How large a log may be, relative to the snapshot, to be sent in its place"
              + " (snapshotSizeFactor)");

  static final Setting<Boolean> PURGE =
      new Setting<>(
          "purge",
          ValueType.flag(),
          false,
          "Whether a server deletes all but three snapshots, and their logs, when it starts");

  static final Setting<Boolean> ASYNC_SENDING =
      new Setting<>(
          "async-sending",
          ValueType.flag(),
          false,
          "Whether a follower sends in a thread of its own (learner.asyncSending)");

  static final Setting<Boolean> RECONFIG =
      new Setting<>(
          "reconfig",
          ValueType.flag(),
          false,
          "Whether any client may change the members (reconfigEnabled and skipACL)");
  static final Setting<Boolean> TRUST_EMPTY =
      new Setting<>(
          "trust-empty",
          ValueType.flag(),
          false,
          "Whether a server accepts logs without a snapshot, as after an upgrade from 3.4 (snapshot.trust.empty)");

  private static final Setting<Boolean> PERSISTENT =
      new Setting<>(
          "persistent-watches",
          ValueType.flag(),
          false,
          "Whether watches are persistent and recursive (addWatch), and not set again after each event");

  static final Setting<Boolean> OBSERVE_FIRST =
      new Setting<>(
          "observe-first",
          ValueType.flag(),
          false,
          "Whether a new member joins as an observer, and is promoted once it serves");

  /** The newest version, with linearizable reads. */
  public ZooKeeperTarget() {
    this(
        Settings.of(
            VERSION,
            READS,
            TICK,
            FORCE_SYNC,
            WRITES,
            REWATCH,
            PERSISTENT,
            SNAPSHOT_AFTER,
            LOG_SYNC,
            PURGE,
            ASYNC_SENDING,
            RECONFIG,
            OBSERVE_FIRST,
            Maintenance.ADMIN,
            TRUST_EMPTY,
            UPGRADE_TO,
            ChosenImage.SETTING));
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of(
        new Variation<>(SNAPSHOT_AFTER, List.of(4, 10, 50)),
        new Variation<>(LOG_SYNC, List.of(-1.0, 1.0)),
        new Variation<>(PURGE, List.of(true)),
        new Variation<>(ASYNC_SENDING, List.of(true)),
        new Variation<>(TICK, List.of(200, 2_000)),
        new Variation<>(WRITES, List.of(ZooKeeperWrites.MULTI)));
  }

  @Override
  public List<ActionVariation> actionVariations() {
    return List.of(
        ActionVariation.of(Use.MEMBERS, OBSERVE_FIRST, true),
        ActionVariation.of(Use.MAINTENANCE, Maintenance.ADMIN, true),
        ActionVariation.of(Use.WATCH, PERSISTENT, hasZxidInEvents()));
  }

  private boolean hasZxidInEvents() {
    return !Version.isBefore(settings.get(VERSION), "3.9.0");
  }

  private Maintenance admin() {
    return new Maintenance(settings, version());
  }

  @Override
  public List<Task> maintenance() {
    return admin().tasks();
  }

  @Override
  public Optional<String> unpromised(Fault fault) {
    return fault.family().equals("power") && settings.get(FORCE_SYNC).equals("no")
        ? Optional.of("with force-sync=no, servers confirm writes that are not on disk")
        : Optional.empty();
  }

  @Override
  public ZooKeeperTarget with(Settings chosen) {
    return new ZooKeeperTarget(chosen);
  }

  @Override
  public List<Target> simpler() {
    List<Target> simpler = new ArrayList<>(SearchableTarget.super.simpler());
    if (settings.get(RECONFIG)) {
      simpler.add(with(settings.with(RECONFIG, false)));
    }
    return simpler;
  }

  @Override
  public Optional<Target> upgraded() {
    return UpgradableTarget.super
        .upgraded()
        .map(next ->
            Version.isBefore(version(), "3.5.0")
                ? next.with(next.settings().with(TRUST_EMPTY, true))
                : next);
  }

  /** The release notes name the two minor versions before, but none before 3.6 except the last. */
  @Override
  public Optional<String> upgradeRefusal() {
    return upgradeTo()
        .flatMap(next ->
            new VersionStep(version(), next)
                .refusal(name(), Version.isBefore(version(), "3.6.0") ? 1 : 2));
  }

  @Override
  public Optional<Target> allowingMemberChanges() {
    return Version.isBefore(version(), "3.5.5")
            || (settings.isGiven(RECONFIG) && !settings.get(RECONFIG))
        ? Optional.empty()
        : Optional.of(with(settings.with(RECONFIG, true)));
  }

  @Override
  public CompletionStage<Boolean> changeMembers(
      ClientView view, long number, List<String> members) {
    return Probe.ask(() -> Reconfiguration.to(members, view, settings.get(OBSERVE_FIRST)));
  }

  @Override
  public List<FixedBug> fixedBugs() {
    return PublishedDefects.WITHOUT_SCENARIO;
  }

  @Override
  public boolean servesWithMajority() {
    return true;
  }

  @Override
  public Optional<String> artifact() {
    return Optional.of("org.apache.zookeeper:zookeeper");
  }

  @Override
  public String name() {
    return "zookeeper";
  }

  @Override
  public String description() {
    return "Apache ZooKeeper, downloaded from Maven Central";
  }

  @Override
  public Optional<String> refusal(String workload) {
    if (settings.get(PERSISTENT) && !hasZxidInEvents()) {
      return Optional.of(
          "persistent-watches=true needs ZooKeeper 3.9 or newer, whose events have a zxid");
    }
    return new Library("org.apache.zookeeper:zookeeper:3.9.7", "org.apache.zookeeper.ZooKeeper")
        .missing("target " + name());
  }

  @Override
  public String version() {
    return ChosenImage.name(settings).isPresent() ? "" : settings.get(VERSION);
  }

  @Override
  public List<Port> ports() {
    List<Port> ports = new ArrayList<>();
    ports.add(new Port(CLIENT, CLIENT_PORT, Port.Role.CLIENT));
    ports.add(new Port(ELECTION, ELECTION_PORT, Port.Role.PEER));
    ports.add(new Port(QUORUM, QUORUM_PORT, Port.Role.PEER));
    if (settings.get(Maintenance.ADMIN)) {
      ports.add(Maintenance.PORT);
    }
    return List.copyOf(ports);
  }

  private ClassPath classPath() {
    if (ChosenImage.name(settings).isPresent()) {
      return ChosenImage.JARS;
    }
    Stream<String> usual =
        Stream.of(
            "org.slf4j:slf4j-simple:2.0.17",
            "org.apache.zookeeper:zookeeper:" + version(),
            "io.dropwizard.metrics:metrics-core:4.1.12.1",
            "org.xerial.snappy:snappy-java:1.1.10.5");
    // Older versions bring Logback or Log4j, each with a configuration of its own.
    return ClassPath.maven(
            Stream.concat(usual, admin().libraries().stream()).toArray(String[]::new))
        .excluding("ch.qos.logback:*", "log4j:*", "org.slf4j:slf4j-log4j12");
  }

  @Override
  public Image image() {
    return ChosenImage.ofJava(settings, "zookeeper-[0-9]*.jar")
        .orElseGet(() -> JavaImage.of("ordeal/zookeeper:" + version(), classPath()));
  }

  @Override
  public Launch launch(NodeView view) {
    // Servers tell each other where they listen. On this machine every link has its own address, so
    // that it can be cut, and only a name means the right one to each of them.
    boolean byName = !view.isAddressShared();
    JavaProgram server =
        JavaProgram.of(classPath(), "org.apache.zookeeper.server.quorum.QuorumPeerMain")
            .heap(HEAP_MEGABYTES)
            .property("org.slf4j.simpleLogger.logFile", "System.out")
            .property("org.slf4j.simpleLogger.showDateTime", "true")
            .property("org.slf4j.simpleLogger.dateTimeFormat", "HH:mm:ss.SSS")
            .property("zookeeper.jmx.log4j.disable", "true")
            .arguments(view.configDirectory() + "/" + CONFIG);
    if (byName) {
      Version.requireNames(version());
      server = server.property("jdk.net.hosts.file", view.configDirectory() + "/" + HOSTS);
    }
    Launch launch =
        Launch.of(admin().configured(server, view).command(view))
            .file(
                CONFIG, ZooKeeperServerConfig.of(view, settings, byName || settings.get(RECONFIG)))
            .dataFile("myid", ZooKeeperServerConfig.id(view, view.node()) + "\n");
    return byName ? launch.file(HOSTS, view.hosts(ELECTION)) : launch;
  }

  @Override
  public List<PublishedFinding> findings() {
    return PublishedDefects.ALL;
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return new ServerStatus(view.address(CLIENT)).serves();
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return new ServerStatus(view.address(CLIENT)).leader(GROUP);
  }

  @Override
  public Client client(int process, ClientView view) {
    if (view.workload().equals(WatchWorkload.NAME)) {
      return new ZooKeeperWatchClient(
          view.address(CLIENT), settings.get(REWATCH), settings.get(PERSISTENT));
    }
    return new ZooKeeperClient(view.address(CLIENT), settings.get(READS), settings.get(WRITES));
  }

  @Override
  public boolean replicatesOneLog() {
    return true;
  }

  @Override
  public Set<String> functions() {
    return Set.of("read", "write", "cas", "delete", "change", "watch", "read-local");
  }

  @Override
  public boolean storesAnyValue() {
    return true;
  }

  @Override
  public Target joining() {
    return new JoinedZooKeeper(this);
  }
}
