package dev.ordeal.target.hazelcast;

import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.JavaImage;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.JoiningTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Library;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.SearchableTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A cluster of Hazelcast members, as published on Maven Central. Each key is an atomic reference of
 * the CP subsystem, of which every member is a part.
 *
 * @param settings the version on trial, what becomes of a write without an answer, and when a
 *     silent leader or member is given up
 */
public record HazelcastTarget(Settings settings) implements SearchableTarget, JoiningTarget {
  static final String CLIENT = "client";
  static final String MEMBER = "member";
  static final String STATUS = "status";

  private static final String CONFIG = "hazelcast.yaml";
  private static final String HOSTS = "hosts";
  private static final int HEAP_MEGABYTES = 192;

  private static final Setting<String> VERSION =
      new Setting<>(
          "version",
          ValueType.of("VERSION", HazelcastTarget::version, same -> same),
          "5.3.8",
          "Version of the members, from Maven Central");

  private static final Setting<HazelcastWrites> WRITES =
      new Setting<>(
          "writes",
          ValueType.oneOf(HazelcastWrites.class),
          HazelcastWrites.ONCE,
          "Execute a write once, or repeat it if its outcome was lost (not linearizable)");

  private static final Setting<Integer> HEARTBEAT =
      new Setting<>(
          "heartbeat",
          ValueType.whole(100, 10_000),
          500,
          "How often in ms a leader sends a heartbeat; it is given up after 5 missing ones");

  private static final Setting<Integer> REMOVAL =
      new Setting<>(
          "removal",
          ValueType.whole(2, 100_000),
          5,
          "After how many seconds a missing member is removed, so that it can come back as new");

  private static final Setting<Integer> SNAPSHOT_AFTER =
      new Setting<>(
          "snapshot-after",
          ValueType.whole(2, 10_000),
          10_000,
          "After how many commits a member takes a snapshot and shortens its log");

  private static final Setting<Integer> BATCH =
      new Setting<>(
          "batch",
          ValueType.whole(1, 100),
          100,
          "How many entries a leader sends in one request at most");

  /** Version 5.3.8, with writes that are executed at most once. */
  public HazelcastTarget() {
    this(
        Settings.of(
            VERSION, WRITES, HEARTBEAT, REMOVAL, SNAPSHOT_AFTER, BATCH, ChosenImage.SETTING));
  }

  @Override
  public HazelcastTarget with(Settings chosen) {
    return new HazelcastTarget(chosen);
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of(
        new Variation<>(SNAPSHOT_AFTER, List.of(10, 50)),
        new Variation<>(BATCH, List.of(1, 3)),
        new Variation<>(HEARTBEAT, List.of(200, 2_000)));
  }

  /** A missing member is removed after a while, and then a majority of the nodes may be none. */
  @Override
  public boolean servesWithMajority() {
    return false;
  }

  @Override
  public Optional<String> unpromised(Fault fault) {
    return List.of("kill", "shutdown", "restarts", "power").contains(fault.family())
        ? Optional.of("members keep their data in memory, so it is lost when a majority restarts")
        : Optional.empty();
  }

  @Override
  public Optional<String> artifact() {
    return Optional.of("com.hazelcast:hazelcast");
  }

  @Override
  public String name() {
    return "hazelcast";
  }

  @Override
  public String description() {
    return "The CP subsystem of Hazelcast, downloaded from Maven Central";
  }

  @Override
  public Optional<String> refusal(String workload) {
    return new Library("com.hazelcast:hazelcast:5.3.8", "com.hazelcast.client.HazelcastClient")
        .missing("target " + name());
  }

  @Override
  public String version() {
    return hasImage() ? "" : settings.get(VERSION);
  }

  private boolean hasImage() {
    return ChosenImage.name(settings).isPresent();
  }

  @Override
  public boolean storesAnyValue() {
    return true;
  }

  @Override
  public List<Port> ports() {
    return List.of(
        new Port(CLIENT, 5701, Port.Role.CLIENT),
        new Port(STATUS, 8080, Port.Role.CLIENT),
        new Port(MEMBER, 5702, Port.Role.PEER));
  }

  private static String version(String text) {
    if (!text.matches("5\\.[0-3]\\.\\d{1,3}(-[\\w.-]+)?")) {
      throw new IllegalArgumentException(
          "expected a version from 5.0 to 5.3, such as 5.3.8, found '" + text + "'");
    }
    return text;
  }

  private ClassPath classPath() {
    if (hasImage()) {
      return ChosenImage.JARS.withFiles(ownClasses());
    }
    return ClassPath.maven("com.hazelcast:hazelcast:" + version(), "org.slf4j:slf4j-simple:2.0.17")
        .withFiles(ownClasses());
  }

  /** Returns the jar or folder that has the listener of the members. */
  private static Path ownClasses() {
    return ClassPath.of().withClassesOf(HazelcastTarget.class).files().get(0);
  }

  @Override
  public Image image() {
    return ChosenImage.ofJava(settings, "hazelcast-[0-9]*.jar", ownClasses())
        .orElseGet(() -> JavaImage.of("ordeal/hazelcast:" + version(), classPath()));
  }

  @Override
  public Launch launch(NodeView view) {
    JavaProgram member =
        JavaProgram.of(classPath(), "com.hazelcast.core.server.HazelcastMemberStarter")
            .heap(HEAP_MEGABYTES)
            .property("org.slf4j.simpleLogger.logFile", "System.out")
            .property("org.slf4j.simpleLogger.showDateTime", "true")
            .property("org.slf4j.simpleLogger.dateTimeFormat", "HH:mm:ss.SSS")
            .property("hazelcast.logging.type", hasImage() ? "jdk" : "slf4j")
            .property("hazelcast.config.schema.validation.enabled", "false")
            .property("hazelcast.config", view.configDirectory() + "/" + CONFIG);
    String config =
        MemberConfig.of(view, settings.get(WRITES), settings.get(HEARTBEAT), settings.get(REMOVAL))
            + MemberConfig.log(settings.get(SNAPSHOT_AFTER), settings.get(BATCH));
    if (view.isAddressShared()) {
      return Launch.of(member.command(view)).file(CONFIG, config);
    }
    // Members tell each other where they listen, which must be a name: see MemberConfig.
    member = member.property("jdk.net.hosts.file", view.configDirectory() + "/" + HOSTS);
    return Launch.of(member.command(view)).file(CONFIG, config).file(HOSTS, view.hosts(MEMBER));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return new CpStatus(view.address(STATUS)).serves();
  }

  @Override
  public Client client(int process, ClientView view) {
    return new CpClient(view.address(CLIENT), MemberConfig.CLUSTER);
  }

  @Override
  public Target joining() {
    return new JoinedHazelcast(this);
  }
}
