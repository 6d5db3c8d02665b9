package dev.ordeal.environments.docker.compose;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Container;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.environments.docker.cluster.Exec;
import dev.ordeal.environments.egress.Destination;
import dev.ordeal.environments.egress.Egress;
import dev.ordeal.environments.egress.EgressPolicy;
import dev.ordeal.environments.egress.SharedHosts;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Refuses each connection that leaves the networks of one project, unless its host is shared. The
 * packet rules of {@code egress.pl} exist from before the project's first container until after its
 * last. They drop what the program does not let through, and so also hold if it dies.
 */
final class EgressGuard implements AutoCloseable {
  /** Docker needs longer than this to give the address of one container to another. */
  private static final long ADDRESSES_NANOS = 200_000_000L;

  private static final String PROGRAM = "ordeal-egress";
  private static final String BRIDGE_NAME = "com.docker.network.bridge.name";

  /** The label of a guard's container that says how the names of its bridges begin. */
  static final String BRIDGES = "dev.ordeal.bridges";

  private enum Decision {
    PASS,
    PEEK,
    REFUSE
  }

  /** A folder of the engine's machine that a reboot empties, as it removes the packet rules. */
  static final String MARKERS = "/dev/shm";

  private final OwnProject project;
  private final Egress egress;
  private final HelperProgram program = new HelperProgram("the helper that guards the way out");

  /** Firewalls know Docker's bridges by "br-", and a name has at most 15 characters. */
  private final String prefix = "br-o" + UUID.randomUUID().toString().substring(0, 8);

  private final Map<String, String> services = new HashMap<>();
  private long servicesNanos = System.nanoTime() - ADDRESSES_NANOS;
  private volatile List<ExtraHost> extraHosts = List.of();

  private volatile boolean isGuarding;
  private volatile boolean seesBridges;

  EgressGuard(OwnProject project, Egress egress) {
    this.project = project;
    this.egress = egress;
  }

  Egress egress() {
    return egress;
  }

  /**
   * Closes the networks of an isolated configuration before they exist.
   *
   * @throws EnvironmentException if that is impossible, and the outside is not shared as a whole
   */
  void start(ComposeConfig config, SharedHosts hosts, HelperContainers helpers)
      throws EnvironmentException {
    EgressPolicy policy = egress.policy();
    policy.share(hosts);
    if (hosts.names().contains(SharedHosts.ALL)) {
      policy.become(EgressPolicy.State.OPEN, "you have shared " + SharedHosts.ALL);
      return;
    }
    Optional<String> obstacle = obstacle(config);
    if (obstacle.isPresent()) {
      throw EnvironmentException.openWayOut(obstacle.get());
    }
    Collection<ObjectNode> networks = ComposeConfig.section(config.root(), "networks").values();
    if (policy.state() == EgressPolicy.State.GUARDED && !networks.isEmpty()) {
      try {
        guard(config, networks, helpers);
      } catch (EnvironmentException e) {
        doWithout(e.getMessage());
      } catch (RuntimeException e) {
        doWithout(EngineError.of(e));
      }
    }
    if (policy.state() == EgressPolicy.State.CLOSED) {
      networks.forEach(network -> network.put("internal", true));
    }
  }

  private void guard(
      ComposeConfig config, Collection<ObjectNode> networks, HelperContainers helpers)
      throws EnvironmentException {
    extraHosts = ExtraHost.of(config);
    boolean hasIpv6 = networks.stream().anyMatch(each -> each.path("enable_ipv6").asBoolean(false));
    program.start(
        project.client(),
        helpers.guarding(project, prefix),
        this::hear,
        PROGRAM,
        hasIpv6 ? "guard-ipv6" : "guard",
        prefix);
    if (!egress.policy().isGuardProven()) {
      requireSightOfBridges();
      egress.policy().proveGuard();
    }
    isGuarding = true;
    egress.setAskAgain(() -> program.tell("ask"));
    int number = 0;
    for (ObjectNode network : networks) {
      network.withObjectProperty("driver_opts").put(BRIDGE_NAME, prefix + number++);
      // The engine may have IPv6 as its default.
      network.put("enable_ipv6", network.path("enable_ipv6").asBoolean(false));
    }
    config.services().values().forEach(this::keepDownAfterReboot);
  }

  /** Some rootless engines have their bridges elsewhere than in the network "host". */
  private void requireSightOfBridges() throws EnvironmentException {
    String probe =
        project
            .client()
            .createNetworkCmd()
            .withName(project.name() + "-probe")
            .withLabels(Map.of(ProjectContainers.PROJECT, project.name()))
            .withOptions(Map.of(BRIDGE_NAME, prefix + "p"))
            .exec()
            .getId();
    program.tell("count");
    boolean sees = program.awaitAcknowledgement() && seesBridges;
    project.client().removeNetworkCmd(probe).exec();
    if (!sees) {
      throw new EnvironmentException("the engine keeps its bridges out of a container's reach");
    }
  }

  /** The engine cannot restart a container that mounts the guard's marker once that is gone. */
  private void keepDownAfterReboot(ObjectNode service) {
    if (!service.path("restart").asString("no").equals("no")
        || service.path("deploy").has("restart_policy")) {
      service
          .withArrayProperty("volumes")
          .addObject()
          .put("type", "bind")
          .put("source", MARKERS + "/ordeal-" + prefix)
          .put("target", "/dev/.ordeal-guard")
          .put("read_only", true)
          .putObject("bind")
          .put("create_host_path", false);
    }
  }

  /** Internal networks need no helper, but cannot let a shared host through. */
  private void doWithout(String why) throws EnvironmentException {
    if (egress.policy().isGuardProven()) {
      throw new EnvironmentException("cannot guard the way out of a further copy: " + why);
    }
    if (!egress.policy().shared().names().isEmpty()) {
      throw EnvironmentException.openWayOut(
          "the helper that lets only shared hosts through does not run (" + why + ")");
    }
    egress
        .policy()
        .become(
            EgressPolicy.State.CLOSED,
            "internal networks, since its guard does not run here (" + why + ")");
  }

  /** Removes the packet rules and the marker of a guard, whose container may have stopped. */
  static void removeRules(DockerClient client, Container guard) {
    String bridges = guard.getLabels().get(BRIDGES);
    // The rules of earlier releases ended with their program.
    if (bridges != null) {
      if (!"running".equals(guard.getState())) {
        client.startContainerCmd(guard.getId()).exec();
      }
      new Exec(client)
          .run(guard.getId(), Duration.ofSeconds(30), List.of(PROGRAM, "remove", bridges));
    }
  }

  private static Optional<String> obstacle(ComposeConfig config) {
    return Stream.concat(
            config.services().entrySet().stream()
                .filter(each ->
                    !each.getValue().path("network_mode").asString("").matches("|none|service:.*"))
                .map(each -> "service " + each.getKey() + " is in a network of yours"),
            ComposeConfig.section(config.root(), "networks").entrySet().stream()
                .filter(each ->
                    ComposeConfig.isExternal(each.getValue())
                        || !each.getValue().path("driver").asString("").matches("|bridge"))
                .map(each -> "the copies use your network " + each.getKey()))
        .findFirst();
  }

  /** Says so if the program has ended, since nothing then answers a connection. */
  Optional<String> failure() {
    return Optional.of("the helper that guards the way out has ended")
        .filter(any -> isGuarding && program.hasEnded());
  }

  private void hear(String[] words) {
    if (words[0].equals("bridges")) {
      seesBridges = Integer.parseInt(words[1]) > 0;
    } else {
      program.tell(decide(words).name().toLowerCase(Locale.ROOT));
    }
  }

  private Decision decide(String[] words) {
    Destination to = destination(words);
    SharedHosts shared = egress.policy().shared();
    long sharedNames = to.hosts().stream().filter(host -> shared.covers(host, to.port())).count();
    boolean isShared = sharedNames == to.hosts().size() || shared.covers(words[2], to.port());
    boolean isLater = words[0].equals("later");
    if (!isShared && sharedNames > 0 && words[0].equals("new") && !to.isUdp()) {
      return Decision.PEEK;
    }
    if (!isShared && !isLater) {
      egress.refuse(to);
      return Decision.REFUSE;
    }
    if (!egress.reaches(to)) {
      return Decision.REFUSE;
    }
    if (!isLater) {
      egress.policy().countShared(to);
    }
    return Decision.PASS;
  }

  /** An address can have several names. The first data of HTTP and TLS says which one is meant. */
  private Destination destination(String[] words) {
    String service = serviceAt(words[1]);
    List<String> names =
        words[5].equals("local")
            ? List.of(Destination.MACHINE)
            : Stream.concat(
                    extraHosts.stream()
                        .filter(each -> each.leads(service, words[2]))
                        .map(ExtraHost::name),
                    Stream.of(words).skip(7))
                .map(SharedHosts::normal)
                .distinct()
                .sorted()
                .toList();
    String data =
        new String(HexFormat.of().parseHex(words[6]), ISO_8859_1).toLowerCase(Locale.ROOT);
    List<String> hosts =
        Stream.of(names.stream().filter(data::contains).toList(), names)
            .filter(some -> !some.isEmpty())
            .findFirst()
            .orElse(List.of(words[2]));
    return new Destination(service, hosts, Integer.parseInt(words[3]), words[4].equals("udp"));
  }

  /** The packet waits meanwhile, so even a short job is still there. */
  private String serviceAt(String address) {
    if (System.nanoTime() - servicesNanos >= ADDRESSES_NANOS || !services.containsKey(address)) {
      try {
        project.running().forEach(this::learnAddresses);
      } catch (RuntimeException e) {
        LoggerFactory.getLogger(EgressGuard.class)
            .warn("cannot list the containers: {}", EngineError.of(e));
      }
      servicesNanos = System.nanoTime();
    }
    return services.getOrDefault(address, "a container");
  }

  private void learnAddresses(Container container) {
    container.getNetworkSettings().getNetworks().values().stream()
        .flatMap(each -> Stream.of(each.getIpAddress(), each.getGlobalIPv6Address()))
        .forEach(
            address -> services.put(address, container.getLabels().get(ProjectContainers.SERVICE)));
  }

  /** From now on the program refuses everything, until it is removed with the project. */
  @Override
  public void close() {
    isGuarding = false;
    program.stop();
  }
}
