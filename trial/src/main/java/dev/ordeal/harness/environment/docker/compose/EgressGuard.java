package dev.ordeal.harness.environment.docker.compose;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.dockerjava.api.model.Container;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.environment.docker.cluster.EngineError;
import dev.ordeal.harness.environment.egress.Destination;
import dev.ordeal.harness.environment.egress.Egress;
import dev.ordeal.harness.environment.egress.EgressPolicy;
import dev.ordeal.harness.environment.egress.SharedHosts;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Sees each connection that leaves the networks of one copy, by {@code egress.pl}. That runs from
 * before the copy's first container until after its last, and so also across their restarts.
 */
final class EgressGuard implements AutoCloseable {
  /** Docker needs longer than this to give the address of one container to another. */
  private static final long ADDRESSES_NANOS = 200_000_000L;

  private enum Decision {
    PASS,
    PEEK,
    WATCH,
    REFUSE
  }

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

  /** Names the bridges of an isolated configuration, and guards them before they exist. */
  void start(ComposeConfig config, SharedHosts hosts, HelperContainers helpers)
      throws EnvironmentException {
    Optional<String> obstacle = obstacle(config);
    Map<String, ObjectNode> networks = ComposeConfig.section(config.root(), "networks");
    if (obstacle.isPresent()) {
      giveUp(obstacle.get());
    } else if (egress.policy().state() != EgressPolicy.State.UNSEEN && !networks.isEmpty()) {
      egress.policy().share(hosts);
      extraHosts = ExtraHost.of(config);
      int number = 0;
      for (ObjectNode network : networks.values()) {
        network
            .withObjectProperty("driver_opts")
            .put("com.docker.network.bridge.name", prefix + number++);
      }
      try {
        program.start(
            project.client(), helpers.guarding(project), this::hear, "ordeal-egress", prefix);
        isGuarding = true;
        egress.setAskAgain(() -> program.tell("ask"));
      } catch (EnvironmentException e) {
        giveUp(e.getMessage());
      } catch (RuntimeException e) {
        giveUp(EngineError.of(e));
      }
    }
  }

  private static Optional<String> obstacle(ComposeConfig config) {
    return Stream.concat(
            config.services().entrySet().stream()
                .filter(each ->
                    !each.getValue().path("network_mode").asText().matches("|none|service:.*"))
                .map(each -> "service " + each.getKey() + " is in a network of yours"),
            ComposeConfig.section(config.root(), "networks").entrySet().stream()
                .filter(each ->
                    ComposeConfig.isExternal(each.getValue())
                        || !each.getValue().path("driver").asText().matches("|bridge"))
                .map(each -> "the copies use your network " + each.getKey()))
        .findFirst();
  }

  /** Checks that the bridges of the created copy are in the network that is guarded. */
  void check() throws EnvironmentException {
    if (isGuarding) {
      program.tell("count");
      if (!program.awaitAcknowledgement() || !seesBridges) {
        isGuarding = false;
        giveUp("the engine keeps its bridges out of a container's reach");
      }
    }
  }

  private void giveUp(String why) throws EnvironmentException {
    if (!egress.policy().cannotSee(why)) {
      throw new EnvironmentException("cannot guard the way out of a further copy: " + why);
    }
  }

  /** Says so if the program has ended, since its rules have gone with it. */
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
    if ((isShared || isLater || egress.isOpen()) && !egress.reaches(to)) {
      return Decision.REFUSE;
    }
    if (isShared) {
      if (!isLater) {
        egress.policy().countShared(to);
      }
      return Decision.PASS;
    }
    if (isLater) {
      egress.sends(to);
      return Decision.WATCH;
    }
    return egress.connects(to) ? Decision.WATCH : Decision.REFUSE;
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
