package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.Liveness;
import dev.ordeal.environments.compose.ComposeNetworks;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.compose.ServiceRoles;
import dev.ordeal.environments.compose.ServiceState;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.Replica;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.report.search.Connection;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.LinuxHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Starts the containers of a Compose file in the order of {@code depends_on}, and waits for its
 * jobs.
 */
final class ComposeUp {
  private static final long POLL_NANOS = 100_000_000L;

  /** Servers may open their ports one after the other, with an election in between. */
  private static final long QUIET_NANOS = 20_000_000_000L;

  private final SimulationLoop loop;
  private final ComposeTarget target;
  private final Map<String, Replica> replicas;
  private final Function<String, JvmMachine> machines;
  private final Set<Integer> usedAddresses = new TreeSet<>();
  private Optional<String> failure = Optional.empty();

  ComposeUp(SimulationLoop loop, ComposeTarget target, Function<String, JvmMachine> machines) {
    this.loop = loop;
    this.target = target;
    this.replicas = target.layout().all();
    this.machines = machines;
  }

  ComposeTarget target() {
    return target;
  }

  /** Gives the services that are no nodes their side in partitions. */
  void connect(JvmNetwork network) {
    // Test commands reach all nodes, as clients do.
    states().stream()
        .filter(
            state -> target.layout().others().containsKey(state.host()) && !state.hasTestCommands())
        .forEach(state -> network.addOther(machines.apply(state.host()).host()));
  }

  /** Moves a host into the project's subnet, before its container writes its hosts file. */
  void setAddress(Host host) {
    ComposeNetworks.Address address =
        Optional.ofNullable(replicas.get(host.name()))
            .map(target.simulation().networks()::address)
            .orElse(target.simulation().networks().gateway());
    if (isJudgedByRecovery()) {
      host.network().setBackOff(true); // It is part of the time to recovery.
    }
    usedAddresses.add(address.bits());
    host.network().setAddress(address.inet(), address.prefixBits());
  }

  String move(Host host) {
    ComposeNetworks.Address address =
        target.simulation().networks().address(replicas.get(host.name()));
    while (!usedAddresses.add(address.bits())) {
      address = new ComposeNetworks.Address(address.bits() + 1, address.prefixBits());
    }
    host.network().moveTo(address.inet());
    return address.inet().getHostAddress();
  }

  /** Under ordinary tests, a crash is a failure only if the stack stays broken. */
  boolean isJudgedByRecovery() {
    return target.suite().isPresent();
  }

  void kill(String service) {
    containers(service).stream().filter(JvmMachine::lives).forEach(each -> each.kill("killed"));
  }

  List<Containers.Status> statuses() {
    return replicas.keySet().stream()
        .map(host -> machines.apply(host).status(serviceOn(host)))
        .toList();
  }

  List<Containers.NetworkView> traffic() {
    return replicas.keySet().stream()
        .map(machines)
        .filter(JvmMachine::runs)
        .map(each -> each.host().network())
        .map(network ->
            new Containers.NetworkView(
                serviceOn(network.name()),
                List.of(network.address().getHostAddress()),
                network.openConnections().stream()
                    .map(open ->
                        new Containers.Socket(hostPort(open.local()), hostPort(open.remote())))
                    .toList(),
                network.attempts()))
        .toList();
  }

  private static HostPort hostPort(InetSocketAddress address) {
    return new HostPort(address.getAddress().getHostAddress(), address.getPort());
  }

  ServiceCosts costs() {
    return new ServiceCosts(replicas, machines);
  }

  Optional<String> slowest() {
    return target.layout().jobs().stream()
        .filter(job -> containers(job).stream().anyMatch(JvmMachine::runs))
        .findFirst()
        .map(job -> job + " is running")
        .or(costs()::slowest);
  }

  List<Connection> connections() {
    List<Connection> all = new ArrayList<>();
    for (String host : replicas.keySet()) {
      machines
          .apply(host)
          .host()
          .network()
          .callers()
          .forEach(caller ->
              all.add(new Connection(serviceOn(caller.host()), serviceOn(host), caller.port())));
    }
    return all;
  }

  private String serviceOn(String host) {
    return replicas.containsKey(host) ? replicas.get(host).service().name() : "Ordeal's clients";
  }

  List<String> notes() {
    Stream<String> restarted =
        replicas.keySet().stream().flatMap(host -> machines.apply(host).restartsInWords().stream());
    Stream<String> down =
        replicas.keySet().stream()
            .map(machines)
            .filter(container -> container.staysDown() && container.hasCrashed())
            .map(container ->
                "%s ended by itself with %s, and its restart policy leaves it down"
                    .formatted(container.name(), container.lastWords()));
    return Stream.of(target.notes().stream(), restarted, down)
        .flatMap(Function.identity())
        .toList();
  }

  /** Starts each container whose dependencies allow it, now and later. */
  void start() {
    List<String> ready = unstarted().filter(host -> awaitedBy(host).isEmpty()).toList();
    ready.forEach(
        host -> machines.apply(host).startAsService(replicas.get(host).service().stopGrace()));
    if (failure.isEmpty() && unstarted().findAny().isPresent()) {
      loop.after(POLL_NANOS, this::start);
    }
  }

  private Stream<String> unstarted() {
    return replicas.keySet().stream().filter(host -> machines.apply(host).starts() == 0);
  }

  List<JvmMachine> containers(String service) {
    return replicas.keySet().stream()
        .filter(host -> replicas.get(host).service().name().equals(service))
        .map(machines)
        .toList();
  }

  /** Returns all containers, for test commands. */
  List<Containers.Container> containers(SdkLines sdk) {
    return replicas.keySet().stream()
        .<Containers.Container>map(name ->
            new SimulatedContainer(
                machines.apply(name).host(),
                replicas.get(name).service().name(),
                Optional.of(name).filter(target.layout().nodes()::containsKey),
                sdk))
        .toList();
  }

  /** Describes the first dependency that a container still waits for. */
  private Optional<String> awaitedBy(String host) {
    ComposeService service = replicas.get(host).service();
    for (ComposeService.Dependency dependency : service.dependencies()) {
      for (JvmMachine other : containers(dependency.service())) {
        Optional<String> never = whyNever(dependency.condition(), other);
        if (!holds(dependency.condition(), other) && (never.isEmpty() || dependency.required())) {
          String waits = "service " + service.name() + " waits for " + dependency.service();
          failure = failure.or(() -> never.map(why -> waits + ", which " + why));
          return Optional.of(waits);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean holds(ComposeService.Condition condition, JvmMachine container) {
    if (container.lives() && !container.hooks().areDone()) {
      return false;
    }
    return switch (condition) {
      case SERVICE_STARTED -> container.starts() > 0;
      case SERVICE_HEALTHY ->
          container.runs()
              && container
                  .health()
                  .filter(check -> check.health() == HealthMonitor.Health.HEALTHY)
                  .isPresent();
      case SERVICE_COMPLETED_SUCCESSFULLY -> hasFinished(container);
    };
  }

  private static boolean hasFinished(JvmMachine container) {
    return container.hasHalted() && !container.hasCrashed();
  }

  private static Optional<String> whyNever(
      ComposeService.Condition condition, JvmMachine container) {
    if (container.hasHalted()) {
      return Optional.of("ended with " + container.lastWords() + ". " + container.symptoms());
    }
    if (condition != ComposeService.Condition.SERVICE_HEALTHY || container.starts() == 0) {
      return Optional.empty();
    }
    return container.health().isEmpty()
        ? Optional.of("has no health check")
        : container
            .health()
            .filter(check -> check.health() == HealthMonitor.Health.UNHEALTHY)
            .map(check -> "is unhealthy" + check.lastLine().map(line -> ": " + line).orElse(""));
  }

  /** Says what must still happen before a trial can begin. */
  Optional<String> pending() {
    Stream<String> waiting =
        unstarted().map(host -> awaitedBy(host).orElse(host + " has not started"));
    Stream<String> working =
        target.layout().jobs().stream()
            .filter(job -> !containers(job).stream().allMatch(JvmMachine::hasHalted))
            .map(job -> "service " + job + " has not ended");
    Stream<String> restarting =
        replicas.keySet().stream()
            .map(machines)
            .filter(container -> container.lives() && container.exitCode().orElse(0) != 0)
            .map(JvmMachine::symptoms);
    Stream<String> inHooks =
        replicas.keySet().stream()
            .map(machines)
            .filter(container -> container.lives() && !container.hooks().areDone())
            .map(container ->
                container
                    .hooks()
                    .failure()
                    .orElse("a post_start command of " + container.name() + " has not ended"));
    return Stream.of(restarting, inHooks, waiting, working, failures().stream())
        .flatMap(Function.identity())
        .findFirst();
  }

  /**
   * Describes a dependency that has failed, and each container besides the nodes that has ended
   * with an error.
   */
  List<String> failures() {
    Stream<String> ended =
        target.layout().others().keySet().stream()
            .filter(
                host -> !target.stack().optional().contains(replicas.get(host).service().name()))
            .map(machines)
            .filter(JvmMachine::hasCrashed)
            .map(container -> container.endings().get(0) + ". " + container.symptoms());
    Stream<String> ofHooks =
        replicas.keySet().stream().flatMap(host -> machines.apply(host).hooks().failure().stream());
    return Stream.of(failure.stream(), ofHooks, ended).flatMap(Function.identity()).toList();
  }

  /** Describes the first node that does not listen for clients yet. */
  Optional<String> closedPort() {
    return target.servingNodes().stream()
        .map(machines)
        .filter(node -> !node.isListening())
        .findFirst()
        .map(JvmMachine::symptoms);
  }

  /** Runs the simulation until the containers have shown their roles. */
  List<ServiceState> survey() {
    loop.execute(() -> watch(List.of(), 0));
    loop.run();
    return states();
  }

  private void watch(List<ServiceState> before, long changedAt) {
    ServiceRoles roles = new ServiceRoles(target, states());
    long since = roles.states().equals(before) ? changedAt : loop.now();
    long limit = target.startLimit().toNanos();
    long patience = roles.mayHaveJob() ? Math.max(limit, ComposeTarget.JOB_LIMIT.toNanos()) : limit;
    boolean isQuiet =
        loop.now() - since >= (roles.areLikely() ? QUIET_NANOS : patience)
            && unstarted().findAny().isEmpty();
    if (roles.areClear()
        || isQuiet
        || !failures().isEmpty()
        || loop.now() >= Liveness.CONFIRMING_FACTOR * patience) {
      loop.stop();
    } else {
      loop.after(POLL_NANOS, () -> watch(roles.states(), since));
    }
  }

  private List<ServiceState> states() {
    List<ServiceState> states = new ArrayList<>();
    for (String name : replicas.keySet()) {
      JvmMachine container = machines.apply(name);
      try {
        states.add(
            new ServiceState(
                name,
                hasFinished(container),
                container.host().network().openPorts(),
                !new LinuxHost(container.host()).list(TestCommandsTarget.TEMPLATES).isEmpty()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return states;
  }
}
