package dev.ordeal.target.etcd;

import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.InstalledTarget;
import dev.ordeal.harness.target.JoiningTarget;
import dev.ordeal.harness.target.JsonHttp;
import dev.ordeal.harness.target.LargeValueTarget;
import dev.ordeal.harness.target.Launch;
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
import dev.ordeal.nemesis.NodeSelector;
import dev.ordeal.nemesis.ProcessFault;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.TransactionWorkloads;
import dev.ordeal.workload.WatchWorkload;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * A cluster of etcd, from Debian's package etcd-server.
 *
 * @param settings how clients read, how long they may hold a lock, and whether nodes force writes
 *     to disk
 */
public record EtcdTarget(Settings settings)
    implements InstalledTarget,
        LargeValueTarget,
        JoiningTarget,
        SearchableTarget,
        UpgradableTarget,
        MaintainedTarget,
        MembershipTarget {
  static final String CLIENT = "client";
  private static final String PEER = "peer";
  private static final String GROUP = "etcd";

  /**
   * Runs etcd. It ends with exit code 0 when its member has been removed. Then it can only join as
   * a new member without data, and fails to start until the cluster has added one for it.
   */
  private static final String SCRIPT =
      """
      data=$1
      shift
      trap 'kill "$etcd"; wait "$etcd"; exit 143' TERM INT HUP
      while true; do
        if [ -d "$data" ]; then state=existing; else state=new; fi
        etcd --data-dir="$data" --initial-cluster-state=$state "$@" &
        etcd=$!
        wait "$etcd"
        code=$?
        if [ $code = 0 ]; then
          rm -rf "$data/member"
        elif [ $state = new ] || [ -d "$data/member/wal" ]; then
          exit $code
        fi
        sleep 0.5
      done
      """;

  private static final Setting<String> READS =
      new Setting<>(
          "reads",
          ValueType.oneOf("linearizable", "serializable"),
          "linearizable",
          "Read after a quorum has answered, or from the memory of one node (may be stale)");

  private static final Setting<Duration> LEASE =
      new Setting<>(
          "lease",
          ValueType.duration(),
          Duration.ofMinutes(1),
          "How long a client may hold a lock; at least 2s");

  private static final Setting<String> FSYNC =
      new Setting<>(
          "fsync",
          ValueType.oneOf("on", "off"),
          "on",
          "Whether nodes sync writes to disk; off is --unsafe-no-fsync");

  private static final Setting<Integer> SNAPSHOT_AFTER =
      new Setting<>(
          "snapshot-after",
          ValueType.whole(1, 100_000),
          100_000,
          "After how many entries a node takes a snapshot (--snapshot-count)");
  private static final Setting<String> NEXT_FOLDER =
      new Setting<>(
          UPGRADE_TO.name(),
          ValueType.of(
              "FOLDER",
              text -> text.equals(UPGRADE_TO.standard()) ? text : FOLDER.type().parse(text),
              same -> same),
          UPGRADE_TO.standard(),
          "Folder with the etcd to which walks upgrade the nodes");

  /** With linearizable reads and fsync, which are etcd's defaults, and leases of a minute. */
  public EtcdTarget() {
    this(
        Settings.of(READS, LEASE, FSYNC, SNAPSHOT_AFTER, ChosenImage.SETTING, FOLDER, NEXT_FOLDER));
  }

  @Override
  public EtcdTarget with(Settings chosen) {
    return new EtcdTarget(chosen);
  }

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public String description() {
    return "etcd, from Debian's package etcd-server";
  }

  @Override
  public boolean replicatesOneLog() {
    return true;
  }

  @Override
  public Set<String> functions() {
    return Set.of(
        "read",
        "write",
        "cas",
        "delete",
        "txn",
        "acquire",
        "release",
        "change",
        "watch",
        "read-local");
  }

  @Override
  public boolean storesAnyValue() {
    return true;
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port(CLIENT, 2379, Port.Role.CLIENT), new Port(PEER, 2380, Port.Role.PEER));
  }

  @Override
  public Image image() {
    return ChosenImage.of(settings).orElse(Image.debian("etcd-server"));
  }

  @Override
  public List<String> executables() {
    return List.of("etcd");
  }

  @Override
  public Launch launch(NodeView view) {
    String client = "http://" + view.bind(CLIENT);
    Launch launch =
        Launch.of(
                "bash",
                "-c",
                // With a folder for its data, the script joins an existing cluster.
                (view.joinsAt().isPresent() ? "mkdir -p -m 700 \"$1\"\n" : "") + SCRIPT,
                "etcd",
                view.dataDirectory() + "/etcd",
                "--name=" + view.node(),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=http://" + view.bind(PEER),
                "--initial-advertise-peer-urls=" + peerUrl(view.node()),
                "--initial-cluster="
                    + view.nodes().stream()
                        .map(node -> node + "=" + peerUrl(node))
                        .collect(Collectors.joining(",")))
            .withPeersByName();
    // Only if set, since older versions refuse options that they do not know.
    if (settings.get(FSYNC).equals("off")) {
      launch = launch.environment("ETCD_UNSAFE_NO_FSYNC", "true");
    }
    if (!settings.get(SNAPSHOT_AFTER).equals(SNAPSHOT_AFTER.standard())) {
      launch = launch.environment("ETCD_SNAPSHOT_COUNT", settings.get(SNAPSHOT_AFTER).toString());
    }
    return fromChosenFolder(view, launch);
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of(new Variation<>(SNAPSHOT_AFTER, List.of(4, 20)));
  }

  @Override
  public boolean servesWithMajority() {
    return true;
  }

  @Override
  public Optional<Target> upgraded() {
    return upgradeTo()
        .map(next -> with(settings.with(FOLDER, next).with(NEXT_FOLDER, NEXT_FOLDER.standard())));
  }

  @Override
  public Optional<String> upgradeRefusal() {
    try {
      return versionStep().flatMap(EtcdTarget::refusalOf);
    } catch (IllegalArgumentException noEtcd) {
      return Optional.of(noEtcd.getMessage());
    }
  }

  /** The upgrade guide of etcd 3.6 asks for 3.5.26, which mends the stored list of members. */
  static Optional<String> refusalOf(VersionStep step) {
    boolean skipsRepair =
        step.to().startsWith("3.6.") && new VersionStep(step.from(), "3.5.26").isForward();
    return step.refusal("etcd", 1)
        .or(() ->
            skipsRepair
                ? Optional.of(
                    "etcd has no rolling upgrade from %s to %s: upgrade to 3.5.26 or a later 3.5 first"
                        .formatted(step.from(), step.to()))
                : Optional.empty());
  }

  @Override
  public boolean rollsBack() {
    return upgradeRefusal().isEmpty() && versionStep().filter(VersionStep::isPatch).isPresent();
  }

  private Optional<VersionStep> versionStep() {
    String present =
        settings.get(FOLDER).equals(FOLDER.standard()) ? "etcd" : settings.get(FOLDER) + "/etcd";
    return upgradeTo()
        .map(next ->
            new VersionStep(InstalledVersion.of(present), InstalledVersion.of(next + "/etcd")));
  }

  @Override
  public List<Task> maintenance() {
    return List.of(
        new Task("compact", EtcdMaintenance::compact),
        new Task("defragment", EtcdMaintenance::defragment),
        new Task("transfer-leadership", 2, EtcdMaintenance::transferLeadership));
  }

  @Override
  public boolean startsBeforeJoining() {
    return false;
  }

  private static String peerUrl(String node) {
    return "http://" + node + ":2380";
  }

  /** Documented by etcd; published with "Jepsen: etcd 3.4.3", 2020. */
  @Override
  public List<PublishedFinding> findings() {
    return List.of(
        new PublishedFinding(
            "etcd-serializable-reads",
            "a read from the memory of one node is stale",
            "reads",
            "serializable",
            "linearizable",
            new PublishedFinding.RealNodes(
                Map.of("nodes", "3", "nemesis", "partition:one@3s+4s", "time-limit", "10s"))),
        new PublishedFinding(
            "etcd-lock",
            "a lock goes to another client when its lease ends",
            "lease",
            "2s",
            "1m",
            new PublishedFinding.RealNodes(
                Map.of(
                    "workload", "lock",
                    "hold", "8s",
                    "nodes", "3",
                    "nemesis", "none",
                    "time-limit", "15s"))),
        new PublishedFinding(
            "etcd-no-fsync",
            "acknowledged writes are lost with the power",
            "fsync",
            "off",
            "on",
            new PublishedFinding.RealNodes(
                Map.of("nodes", "3", "nemesis", "power:all@3s+2s", "time-limit", "8s"))));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(
        () -> new JsonHttp(view.address(CLIENT)).get("/health").path("health").asBoolean(false));
  }

  @Override
  public CompletionStage<String> version(ClientView view) {
    return Probe.ask(
        () -> new JsonHttp(view.address(CLIENT)).get("/version").path("etcdserver").asString(""));
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return Probe.ask(() ->
        new EtcdMembers(view.address(CLIENT)).isLeader() ? Map.of(GROUP, view.node()) : Map.of());
  }

  @Override
  public boolean changesMembers() {
    return true;
  }

  /** Each member has an ID of its own, so a late removal does not hit one that joined since. */
  @Override
  public CompletionStage<Boolean> changeMembers(
      ClientView view, long number, List<String> members) {
    return Probe.ask(() -> {
      try (JsonHttp node = new JsonHttp(view.address(CLIENT))) {
        new EtcdMembers(node).change(members.stream().map(EtcdTarget::peerUrl).toList());
      }
      return true;
    });
  }

  @Override
  public CompletionStage<Map<String, Set<String>>> members(ClientView view) {
    return Probe.ask(() -> {
      EtcdMembers members = new EtcdMembers(view.address(CLIENT));
      return Map.of(GROUP, members.isLeader() ? members.names() : Set.of());
    });
  }

  /** A node that joins must be told all members, so only one can be missing. */
  @Override
  public Optional<String> refusal(Fault fault) {
    return fault instanceof ProcessFault removal
            && removal.kind() == ProcessFault.Kind.LEAVE
            && !Set.of(NodeSelector.ONE, NodeSelector.LEADER).containsAll(removal.selectors())
        ? Optional.of("one node of etcd can leave at a time: use leave:one or leave:leader")
        : Optional.empty();
  }

  @Override
  public Client client(int process, ClientView view) {
    boolean serializable = settings.get(READS).equals("serializable");
    if (view.workload().equals(WatchWorkload.NAME)) {
      return new EtcdWatchClient(view.address(CLIENT));
    }
    if (view.workload().equals("lock")) {
      return new LockClient(view.address(CLIENT), settings.get(LEASE));
    }
    return TransactionWorkloads.contains(view.workload())
        ? new EtcdTransactionClient(view.address(CLIENT), serializable, view.workload())
        : new EtcdClient(view.address(CLIENT), serializable);
  }

  @Override
  public Target joining() {
    return new JoinedEtcd(this);
  }
}
