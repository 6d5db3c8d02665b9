package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.Network;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.Exec;
import dev.ordeal.environments.docker.cluster.Labels;
import dev.ordeal.environments.docker.cluster.NodeContainer;
import dev.ordeal.environments.docker.cluster.NodeNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A container that Ordeal did not create, and its original state: running, with these addresses.
 * The labels of an empty volume record that state, so that another harness can restore it if this
 * one is killed.
 *
 * @param addresses its IPv4 addresses, by the name of their network
 * @param getsRules whether the trial may put packet rules into its network
 */
record Loan(
    DockerClient client,
    String node,
    String container,
    Map<String, String> addresses,
    boolean getsRules) {
  static final String CONTAINER = "dev.ordeal.borrowed";
  private static final String ADDRESS = "dev.ordeal.address.";
  private static final String RULES = "dev.ordeal.rules";
  private static final Duration COMMAND_LIMIT = Duration.ofSeconds(20);

  private static final Set<Long> PROGRAM_ERRORS = Set.of(126L, 127L);

  /** The maximum number of free addresses that {@link #start} occupies; more are not worth it. */
  private static final int MOST_OCCUPIED = 32;

  /** Reads the labels of the volume that {@link #note} has created. */
  static Loan noted(DockerClient client, Map<String, String> labels) {
    Map<String, String> addresses = new TreeMap<>();
    labels.forEach((label, address) -> {
      if (label.startsWith(ADDRESS)) {
        addresses.put(label.substring(ADDRESS.length()), address);
      }
    });
    return new Loan(
        client,
        labels.get(Labels.NODE),
        labels.get(CONTAINER),
        addresses,
        Boolean.parseBoolean(labels.get(RULES)));
  }

  /** Returns the IPv4 addresses of a container, by the name of their network. */
  static Map<String, String> addresses(InspectContainerResponse container) {
    Map<String, String> addresses = new TreeMap<>();
    container
        .getNetworkSettings()
        .getNetworks()
        .forEach((name, network) ->
            addresses.put(name, Objects.requireNonNullElse(network.getIpAddress(), "")));
    addresses.values().removeIf(String::isEmpty);
    return addresses;
  }

  static boolean hasIpv6(InspectContainerResponse container) {
    return container.getNetworkSettings().getNetworks().values().stream()
        .anyMatch(each -> !Objects.toString(each.getGlobalIPv6Address(), "").isEmpty());
  }

  /**
   * Records the loan in the engine.
   *
   * @throws EnvironmentException if another trial has borrowed the container
   */
  void note(Labels trial) throws EnvironmentException {
    Map<String, String> labels = trial.ofTrial();
    labels.put(Labels.NODE, node);
    labels.put(CONTAINER, container);
    labels.put(RULES, Boolean.toString(getsRules));
    addresses.forEach((network, address) -> labels.put(ADDRESS + network, address));
    // If the volume exists, the engine returns it as it is.
    Map<String, String> noted =
        client
            .createVolumeCmd()
            .withName("ordeal-borrowed-%.12s".formatted(container))
            .withLabels(labels)
            .exec()
            .getLabels();
    if (!labels.equals(noted)) {
      throw new EnvironmentException(
          "container %s is in use by the trial %s".formatted(name(), noted.get(Labels.TRIAL)));
    }
  }

  InspectContainerResponse inspect() {
    return client.inspectContainerCmd(container).exec();
  }

  String name() {
    return inspect().getName().replaceFirst("^/", "");
  }

  /** Returns the signal with which {@code docker stop} would end it. */
  String stopSignal() {
    return inspect().getRawValues().get("Config") instanceof Map<?, ?> config
            && config.get("StopSignal") instanceof String signal
            && !signal.isEmpty()
        ? signal
        : "SIGTERM";
  }

  /** Returns its Compose service, or the node's name if it has none. */
  String service() {
    return inspect().getConfig().getLabels().getOrDefault(ProjectContainers.SERVICE, node);
  }

  /**
   * Returns the start time of the container's process; empty if none runs. Each start has a new
   * network.
   */
  Optional<String> started() {
    return started(inspect());
  }

  static Optional<String> started(InspectContainerResponse container) {
    InspectContainerResponse.ContainerState state = container.getState();
    boolean runs =
        Boolean.TRUE.equals(state.getRunning()) && !Boolean.TRUE.equals(state.getRestarting());
    return runs ? Optional.of(state.getStartedAt()) : Optional.empty();
  }

  /**
   * Starts the container with the addresses that it had. The engine gives out the lowest free one,
   * which may be that of another stopped node, so all lower ones are occupied meanwhile. No other
   * container may start in its networks at the same time.
   *
   * @param byCompose starts it in place of the engine's own call
   */
  void start(HelperContainers helpers, Optional<Runnable> byCompose) {
    List<String> occupying = new ArrayList<>();
    try {
      for (Map.Entry<String, ContainerNetwork> each :
          inspect().getNetworkSettings().getNetworks().entrySet()) {
        ContainerNetwork.Ipam fixed = each.getValue().getIpamConfig();
        boolean isFixed =
            fixed != null && !Objects.requireNonNullElse(fixed.getIpv4Address(), "").isEmpty();
        while (!isFixed && occupying.size() < MOST_OCCUPIED && hasLowerFree(each.getKey())) {
          occupying.add(helpers.occupy(each.getKey(), node));
        }
      }
      byCompose.orElse(() -> client.startContainerCmd(container).exec()).run();
    } catch (NotModifiedException startedMeanwhile) {
      // It runs, as requested.
    } finally {
      occupying.forEach(helpers::remove);
    }
  }

  /** Returns whether its last start has failed because its program is missing or cannot run. */
  boolean lacksProgram() {
    return CommandContainer.named(client, container)
        .map(found -> found.getState().getExitCodeLong())
        .filter(PROGRAM_ERRORS::contains)
        .isPresent();
  }

  private boolean hasLowerFree(String name) {
    if (!addresses.containsKey(name)) {
      return false;
    }
    Network network = client.inspectNetworkCmd().withNetworkId(name).exec();
    Set<Long> used = new HashSet<>();
    network.getContainers().values().forEach(each -> used.add(number(each.getIpv4Address())));
    for (Network.Ipam.Config range : network.getIpam().getConfig()) {
      if (range.getSubnet().contains(".")) {
        long subnet = number(range.getSubnet());
        used.add(subnet);
        used.add(range.getGateway() == null ? subnet + 1 : number(range.getGateway()));
        long lowest = Math.max(subnet, number(Objects.requireNonNullElse(range.getIpRange(), "")));
        while (used.contains(lowest)) {
          lowest++;
        }
        return lowest < number(addresses.get(name));
      }
    }
    return false;
  }

  /**
   * Makes the next start use addresses above those of all other containers, running or borrowed.
   */
  void move(List<Loan> all) {
    addresses.replaceAll((network, old) -> {
      long next =
          1
              + Stream.concat(
                      client
                          .inspectNetworkCmd()
                          .withNetworkId(network)
                          .exec()
                          .getContainers()
                          .values()
                          .stream()
                          .map(Network.ContainerNetworkConfig::getIpv4Address),
                      all.stream().flatMap(each -> Stream.ofNullable(each.addresses.get(network))))
                  .mapToLong(Loan::number)
                  .max()
                  .orElseThrow();
      return "%s.%s.%s.%s".formatted(next >> 24, (next >> 16) & 255, (next >> 8) & 255, next & 255);
    });
  }

  /** Runs a command of the helper's image in the container's network, and returns its output. */
  List<String> inNetwork(HelperContainers helpers, String... command) {
    String helper = helpers.inside(container, node, HelperContainers.IDLE);
    try {
      return new Exec(client).run(helper, COMMAND_LIMIT, List.of(command));
    } finally {
      helpers.remove(helper);
    }
  }

  /**
   * The same, but a container that is stopped or just ending has no network, and gives no output.
   */
  List<String> inNetworkIfRunning(HelperContainers helpers, String... command) {
    Optional<String> before = started();
    try {
      return before.isEmpty() ? List.of() : inNetwork(helpers, command);
    } catch (RuntimeException e) {
      if (started().equals(before)) {
        throw e;
      }
      return List.of();
    }
  }

  /** Returns how long {@code docker stop} would wait before it kills. */
  Duration stopGrace() {
    return inspect().getRawValues().get("Config") instanceof Map<?, ?> config
            && config.get("StopTimeout") instanceof Number seconds
        ? Duration.ofSeconds(seconds.longValue())
        : NodeContainer.END_LIMIT;
  }

  /** Returns an IPv4 address as a number, without the length of its prefix. */
  private static long number(String address) {
    long number = 0;
    for (String part : address.replaceFirst("/.*", "").split("\\.", -1)) {
      number = number * 256 + (part.isEmpty() ? 0 : Integer.parseInt(part));
    }
    return number;
  }

  /** Restores the container: running, not paused, and without packet rules. */
  void giveBack(HelperContainers helpers) {
    InspectContainerResponse.ContainerState state;
    try {
      state = inspect().getState();
    } catch (NotFoundException removedByItsOwner) {
      return;
    }
    if (!Boolean.TRUE.equals(state.getRunning())) {
      start(helpers, Optional.empty());
      return;
    }
    if (Boolean.TRUE.equals(state.getPaused())) {
      client.unpauseContainerCmd(container).exec();
    }
    if (getsRules) {
      inNetwork(helpers, NodeNetwork.PROGRAM, "release");
    }
  }
}
