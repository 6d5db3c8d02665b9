package dev.ordeal.target.kafka;

import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.FixedBug;
import dev.ordeal.harness.target.FixedBug.Symptom;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.JavaImage;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.JoiningTarget;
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
import dev.ordeal.nemesis.Capability;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.target.Findings;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * A cluster of Apache Kafka without ZooKeeper (KRaft), as published on Maven Central. Every node is
 * a broker and a controller.
 *
 * @param settings the version on trial, when a message counts as acknowledged, and how logs are
 *     kept
 */
public record KafkaTarget(Settings settings)
    implements SearchableTarget, MaintainedTarget, JoiningTarget, PreparingTarget {
  static final String CLIENT = "client";
  static final String BROKER = "broker";
  static final String CONTROLLER = "controller";

  static final String CONFIG = "server.properties";
  private static final String HOSTS = "hosts";
  private static final String LOGGING = "log4j2.properties";
  private static final int HEAP_MEGABYTES = 256;

  /** The brokers that must have a message before a client counts it as acknowledged. */
  enum Acks {
    /** The leader of its partition. */
    LEADER,
    /** All replicas that keep up, which must be a majority. */
    ALL
  }

  private static final Setting<String> VERSION =
      new Setting<>(
          "version",
          ValueType.of("VERSION", KafkaTarget::version, same -> same),
          "4.4.0",
          "Version of the brokers, from Maven Central");

  static final Setting<String> ISOLATION =
      new Setting<>(
          "isolation",
          ValueType.oneOf("read-committed", "read-uncommitted"),
          "read-committed",
          "Whether polls leave out the messages of open and aborted transactions");

  static final Setting<Acks> ACKS =
      new Setting<>(
          "acks",
          ValueType.oneOf(Acks.class),
          Acks.ALL,
          "Confirm a message when the leader has it, or all replicas that keep up");

  static final Setting<Integer> ROLL =
      new Setting<>(
          "roll",
          ValueType.whole(1, 604_800_000),
          604_800_000,
          "After how many ms a log of messages or metadata begins a new segment");

  static final Setting<Integer> SNAPSHOT_BYTES =
      new Setting<>(
          "snapshot-bytes",
          ValueType.whole(1, 20 << 20),
          20 << 20,
          "After how many bytes of metadata a node takes a snapshot of them");

  static final Setting<Boolean> FSYNC =
      new Setting<>(
          "fsync", ValueType.flag(), false, "Whether a broker syncs each message to disk");

  /** With messages that all replicas confirm. */
  public KafkaTarget() {
    this(Settings.of(VERSION, ACKS, ROLL, SNAPSHOT_BYTES, FSYNC, ISOLATION, ChosenImage.SETTING));
  }

  @Override
  public KafkaTarget with(Settings chosen) {
    return new KafkaTarget(chosen);
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of(
        new Variation<>(ROLL, List.of(100, 2_000)),
        new Variation<>(SNAPSHOT_BYTES, List.of(1_000)));
  }

  /** A partition needs one of the replicas that were in sync, which a majority may lack. */
  @Override
  public boolean servesWithMajority() {
    return false;
  }

  @Override
  public Optional<String> unpromised(Fault fault) {
    return fault.family().equals("power") && !settings.get(FSYNC)
        ? Optional.of("without fsync=true, brokers confirm messages that are not on disk")
        : Optional.empty();
  }

  @Override
  public List<FixedBug> fixedBugs() {
    return List.of(
        new FixedBug("KAFKA-18723", "4.0.0", "4.0.1", Symptom.WRONG_ANSWER),
        new FixedBug("KAFKA-18991", "4.0.0", "4.0.1", Symptom.WRONG_ANSWER));
  }

  @Override
  public Optional<String> artifact() {
    return Optional.of("org.apache.kafka:kafka_2.13");
  }

  @Override
  public String name() {
    return "kafka";
  }

  @Override
  public String description() {
    return "Apache Kafka, downloaded from Maven Central; runs the workloads set and kafka";
  }

  @Override
  public Optional<String> refusal(String workload) {
    return new Library(
            "org.apache.kafka:kafka-clients:4.4.0", "org.apache.kafka.clients.admin.Admin")
        .missing("target " + name());
  }

  @Override
  public String version() {
    return ChosenImage.name(settings).isPresent() ? "" : settings.get(VERSION);
  }

  private static String version(String text) {
    if (!text.matches("(3\\.[3-9]|4\\.\\d{1,3})\\.\\d{1,3}(-[\\w.-]+)?")) {
      throw new IllegalArgumentException(
          "expected a version such as 4.4.0, from 3.3.1 on, since older ones need ZooKeeper; found '"
              + text
              + "'");
    }
    return text;
  }

  /** Clients connect to the addresses that the servers tell them, which are the same for all. */
  @Override
  public Optional<String> refusal(Fault fault) {
    return fault.needs().contains(Capability.PARTITION_CLIENTS)
        ? Optional.of(
            "Kafka tells its clients one address of each node, so those beside a node cannot be cut"
                + " off together with it")
        : Optional.empty();
  }

  @Override
  public Set<String> functions() {
    return Set.of("add", "read", "send", "poll", "commit", "committed", "transact", "abort");
  }

  @Override
  public List<Port> ports() {
    return List.of(
        new Port(CLIENT, 9092, Port.Role.CLIENT),
        new Port(CONTROLLER, 9093, Port.Role.PEER),
        new Port(BROKER, 9094, Port.Role.PEER));
  }

  @Override
  public Duration startLimit() {
    return Duration.ofMinutes(2);
  }

  private ClassPath classPath() {
    return ClassPath.of(
        Stream.concat(serverClassPath().entries().stream(), Stream.of(ownClasses()))
            .toArray(Path[]::new));
  }

  private static Path ownClasses() {
    return ClassPath.of().withClassesOf(FormattingStart.class).files().get(0);
  }

  private ClassPath serverClassPath() {
    if (ChosenImage.name(settings).isPresent()) {
      return ChosenImage.JARS;
    }
    String kafka = "org.apache.kafka:kafka_2.13:" + version();
    String logging = "org.apache.logging.log4j:log4j-slf4j-impl:2.25.5";
    return version().startsWith("3.") // These also call Log4j 1.
        ? ClassPath.maven("org.apache.logging.log4j:log4j-1.2-api:2.25.5", kafka, logging)
        : ClassPath.maven(kafka, logging);
  }

  @Override
  public Image image() {
    return ChosenImage.ofJava(settings, "kafka_2*.jar", ownClasses())
        .orElseGet(() -> JavaImage.of("ordeal/kafka:" + version(), classPath()));
  }

  @Override
  public Launch launch(NodeView view) {
    JavaProgram server =
        JavaProgram.of(classPath(), FormattingStart.class.getName())
            .heap(HEAP_MEGABYTES)
            .property("log4j2.configurationFile", view.configDirectory() + "/" + LOGGING)
            .property("log4j2.disableJmx", "true")
            .arguments(view.configDirectory() + "/" + CONFIG, view.dataDirectory());
    if (!view.isAddressShared()) {
      server = server.property("jdk.net.hosts.file", view.configDirectory() + "/" + HOSTS);
    }
    return Launch.of(server.command(view))
        .file(
            CONFIG,
            KafkaServerConfig.of(view)
                + KafkaServerConfig.forGroups(view.nodes().size())
                + KafkaServerConfig.changes(settings))
        .file(HOSTS, view.hosts(BROKER))
        .file(LOGGING, KafkaServerConfig.LOGGING);
  }

  /** Documented by Kafka. */
  @Override
  public List<PublishedFinding> findings() {
    return List.of(
        Findings.read(
            "kafka-acks-leader",
            "messages that only the leader confirmed are lost with it",
            "acks",
            "leader",
            "all"));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> Topic.isReady(view));
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return Probe.ask(() -> Map.of(Topic.NAME, Topic.leader(view)));
  }

  @Override
  public List<Task> maintenance() {
    return List.of(new Task("elect-preferred", 2, view -> Topic.electPreferred(view)));
  }

  @Override
  public Client client(int process, ClientView view) {
    return client(process, view, Topic.NAME);
  }

  Client client(int process, ClientView view, String topic) {
    if (Topic.holdsLogs(view)) {
      return new LogsClient(view.address(CLIENT), topic, process, settings);
    }
    return new KafkaClient(view.address(CLIENT), topic, settings.get(ACKS) == Acks.ALL);
  }

  @Override
  public Target joining() {
    return new JoinedKafka(this);
  }
}
