package dev.ordeal.target.nats;

import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.InstalledTarget;
import dev.ordeal.harness.target.JoiningTarget;
import dev.ordeal.harness.target.LargeValueTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Library;
import dev.ordeal.harness.target.MaintainedTarget;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.PreparingTarget;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.PublishedFinding;
import dev.ordeal.harness.target.SearchableTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * A cluster of NATS with JetStream, from Debian's package nats-server.
 *
 * @param settings how clients read, and how many servers keep the data
 */
public record NatsTarget(Settings settings)
    implements InstalledTarget,
        LargeValueTarget,
        SearchableTarget,
        MaintainedTarget,
        JoiningTarget,
        PreparingTarget {
  static final String CLIENT = "client";
  private static final String ROUTE = "route";
  private static final String SET = "set";

  private static final Setting<NatsReads> READS =
      new Setting<>(
          "reads",
          ValueType.oneOf(NatsReads.class),
          NatsReads.QUORUM,
          "Read with a quorum, or from any server (may be stale)");

  /** How many servers keep the data. */
  enum Replicas {
    ALL,
    ONE
  }

  private static final Setting<Replicas> REPLICAS =
      new Setting<>(
          "replicas",
          ValueType.oneOf(Replicas.class),
          Replicas.ALL,
          "Keep the data on all servers, but at most five, or on one");

  private static final Setting<Deletion> DELETION =
      new Setting<>(
          "deletion",
          ValueType.oneOf(Deletion.class),
          Deletion.MESSAGE,
          "Delete a message by its number, also erase it on disk, or purge its subject");

  private static final Setting<Boolean> SMALL_BLOCKS =
      new Setting<>(
          "small-blocks",
          ValueType.flag(),
          false,
          "Whether registers are kept in files of 32 kB, for which all must fit into 127 kB");

  /** A server derives the size of a stream's files from the limit of the stream. */
  private static final int SMALL_STREAM_BYTES = 127_000;

  /** With reads that are not stale, and data on all servers. */
  public NatsTarget() {
    this(Settings.of(READS, REPLICAS, DELETION, SMALL_BLOCKS, ChosenImage.SETTING, FOLDER));
  }

  @Override
  public NatsTarget with(Settings chosen) {
    return new NatsTarget(chosen);
  }

  @Override
  public String name() {
    return "nats";
  }

  @Override
  public String description() {
    return "NATS with JetStream, from Debian's package nats-server";
  }

  @Override
  public Optional<String> refusal(String workload) {
    return new Library("io.nats:jnats:2.27.0", "io.nats.client.Nats").missing("target " + name());
  }

  @Override
  public Set<String> functions() {
    return Set.of("read", "write", "cas", "delete", "add");
  }

  @Override
  public boolean storesAnyValue() {
    return true;
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port(CLIENT, 4222, Port.Role.CLIENT), new Port(ROUTE, 6222, Port.Role.PEER));
  }

  @Override
  public Image image() {
    return ChosenImage.of(settings).orElse(Image.debian("nats-server"));
  }

  @Override
  public List<String> executables() {
    return List.of("nats-server");
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of(
        new Variation<>(SMALL_BLOCKS, List.of(true)),
        new Variation<>(DELETION, List.of(Deletion.PURGE, Deletion.ERASE)));
  }

  /** The twelve keys of a walk must fit into the stream, beside a message that replaces one. */
  @Override
  public int valueBytes() {
    return settings.get(SMALL_BLOCKS)
        ? SMALL_STREAM_BYTES / 14
        : LargeValueTarget.super.valueBytes();
  }

  @Override
  public boolean servesWithMajority() {
    return settings.get(REPLICAS) == Replicas.ALL;
  }

  @Override
  public Optional<String> unpromised(Fault fault) {
    return fault.family().equals("power")
        ? Optional.of("servers confirm messages that are not on disk")
        : Optional.empty();
  }

  @Override
  public Launch launch(NodeView view) {
    Launch launch =
        Launch.of("nats-server", "-c", view.configDirectory() + "/nats.conf")
            .file("nats.conf", config(view))
            .withPeersByName();
    return fromChosenFolder(view, launch);
  }

  private static String config(NodeView view) {
    String server =
        """
        server_name: %s
        listen: "%s"
        jetstream { store_dir: "%s" }
        """
            .formatted(view.node(), view.bind(CLIENT), view.dataDirectory());
    return view.nodes().size() == 1 ? server : server + cluster(view);
  }

  private static String cluster(NodeView view) {
    return """
    cluster {
      name: ordeal
      listen: "%s"
      advertise: "%s:6222"
      no_advertise: true
      routes: [%s]
    }
    """
        .formatted(
            view.bind(ROUTE),
            view.node(),
            view.nodes().stream()
                .filter(node -> !node.equals(view.node()))
                .map(node -> "\"nats-route://" + node + ":6222\"")
                .collect(Collectors.joining(", ")));
  }

  /** Published as issue 4320 of nats-server, and with "Jepsen: NATS 2.12.1", 2025. */
  @Override
  public List<PublishedFinding> findings() {
    return List.of(
        new PublishedFinding(
            "nats-server-4320",
            "two clients replace the same value, one is lost",
            "replicas",
            "all",
            "one",
            new PublishedFinding.RealNodes(
                Map.of(
                    "workload", "counter",
                    "nodes", "3",
                    "nemesis", "none",
                    "time-limit", "10s"))),
        new PublishedFinding(
            "nats-lazy-fsync",
            "acknowledged messages are lost with the power of all nodes",
            "nemesis",
            "power:all@6s+2s",
            "kill:all@6s+2s",
            new PublishedFinding.RealNodes(
                Map.of("workload", "set", "nodes", "3", "time-limit", "12s"))));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return ready(view, new StreamAccess(view.address(CLIENT)));
  }

  CompletionStage<Boolean> ready(ClientView view, StreamAccess access) {
    int replicas = settings.get(REPLICAS) == Replicas.ALL ? view.nodes().size() : 1;
    boolean isSet = view.workload().equals(SET);
    OptionalInt bytesMax =
        settings.get(SMALL_BLOCKS) && view.workload().equals(RegisterWorkload.NAME)
            ? OptionalInt.of(SMALL_STREAM_BYTES)
            : OptionalInt.empty();
    return Probe.ask(() -> {
      try (DataStream stream = new DataStream(access)) {
        return stream.isReady(stream.configuration(replicas, isSet, settings.get(READS), bytesMax));
      }
    });
  }

  @Override
  public CompletionStage<String> version(ClientView view) {
    return Probe.ask(() -> {
      try (DataStream stream = new DataStream(new StreamAccess(view.address(CLIENT)))) {
        return stream.version();
      }
    });
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return Probe.ask(() -> {
      try (DataStream stream = new DataStream(new StreamAccess(view.address(CLIENT)))) {
        return Map.of("stream", stream.leader());
      }
    });
  }

  @Override
  public List<Task> maintenance() {
    return settings.get(REPLICAS) == Replicas.ONE
        ? List.of()
        : List.of(
            new Task(
                "step-down",
                2,
                view -> {
                  try (DataStream stream = new DataStream(new StreamAccess(view.address(CLIENT)))) {
                    stream.stepDown();
                  }
                }));
  }

  @Override
  public Client client(int process, ClientView view) {
    return client(view, new StreamAccess(view.address(CLIENT)));
  }

  Client client(ClientView view, StreamAccess access) {
    return view.workload().equals(SET)
        ? new SetClient(access)
        : new NatsRegisterClient(access, settings.get(READS), settings.get(DELETION));
  }

  @Override
  public Target joining() {
    return new JoinedNats(this);
  }
}
