package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.docker.cluster.ClientRelays;
import dev.ordeal.environments.docker.cluster.ClusterLauncher;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.Engine;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.environments.docker.cluster.KernelCheck;
import dev.ordeal.environments.docker.cluster.Labels;
import dev.ordeal.environments.docker.cluster.NodeContainer;
import dev.ordeal.environments.docker.cluster.NodeLogs;
import dev.ordeal.environments.docker.cluster.ProbeSender;
import dev.ordeal.environments.real.NodeParts;
import dev.ordeal.environments.real.NodeQuery;
import dev.ordeal.environments.real.RealCluster;
import dev.ordeal.environments.real.RealLinks;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.report.secret.Secrets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testcontainers.containers.ContainerState;

/**
 * Makes a cluster of containers that Ordeal did not create.
 *
 * <p>Clients connect to the containers' own addresses. A published port would change whenever a
 * killed container starts again.
 *
 * @param hint appended to the error message if a container cannot be a node
 * @param commands empty unless test commands take the place of clients
 * @param guard empty unless Ordeal has started the containers
 */
public record Borrower(
    Engine engine,
    Target target,
    ClusterPlan plan,
    LaunchProgress progress,
    String hint,
    Optional<CommandContainers> commands,
    Optional<EgressGuard> guard) {

  private static final int CONNECT_MILLIS = 500;
  private static final int RETRY_MILLIS = 20;

  /** A helper needs this long to join the network of a container. */
  private static final Duration STABLE = Duration.ofSeconds(5);

  private static final List<Capability> OF_LINKS =
      List.of(
          Capability.PARTITION, Capability.PARTITION_CLIENTS, Capability.DELAY, Capability.LOSS);

  public Borrower {
    target = TargetAbilities.of(target).joining();
  }

  /**
   * Borrows the containers, in the order of the nodes.
   *
   * @param own their project, if it was started for this trial and ends with it
   * @param notes what the verdict should say about how they were started
   * @throws EnvironmentException if that fails; the containers are then unchanged
   */
  public Deployment borrow(
      List<ContainerState> containers, Optional<OwnProject> own, List<String> notes)
      throws EnvironmentException {
    if (plan.nodes().size() != containers.size()) {
      throw new EnvironmentException(
          "the trial has %d nodes, but %d containers"
              .formatted(plan.nodes().size(), containers.size()));
    }
    Optional<Capability> ofLinks = OF_LINKS.stream().filter(plan.faults()::contains).findFirst();
    if (isJudgedByTests()) {
      awaitEndOfRestarts(containers, ofLinks.isPresent() ? STABLE : Duration.ZERO);
    }
    List<Loan> loans = new ArrayList<>();
    for (ContainerState container : containers) {
      String node = plan.nodes().get(loans.size());
      loans.add(loan(node, container.getContainerId(), ofLinks));
    }
    Set<String> shared = new TreeSet<>(loans.get(0).addresses().keySet());
    loans.forEach(loan -> shared.retainAll(loan.addresses().keySet()));
    if (ofLinks.isPresent() && shared.isEmpty() && !isJudgedByTests()) {
      throw refusal(ofLinks.get(), "a network that all containers are in");
    }
    NodePorts ports = new NodePorts(target, loans);
    Map<String, String> hosts = new LinkedHashMap<>();
    for (Loan loan : loans) {
      Duration limit = own.isPresent() ? target.startLimit() : Duration.ofSeconds(5);
      if (!isJudgedByTests()) {
        hosts.put(loan.node(), host(loan, ports.of(loan.node()), limit, hosts.isEmpty()));
      }
    }
    Labels labels = new Labels(plan.cluster(), HarnessId.own());
    BorrowedContainers borrowed =
        new BorrowedContainers(
            engine, labels, new HelperContainers(engine, labels, progress), loans, own);
    try {
      if (isJudgedByTests()) {
        borrowed.judgeByTests();
      }
      borrowed.take();
      notes.forEach(borrowed::note);
      warnOfTmpfs(borrowed);
      return deploy(borrowed, hosts, ports, ofLinks.isPresent());
    } catch (EnvironmentException | RuntimeException e) {
      throw DockerCleanup.afterFailedLaunch(e, borrowed::close);
    }
  }

  /**
   * Ordinary tests need no address of any container, and themselves report a service that is down.
   */
  private boolean isJudgedByTests() {
    return commands.flatMap(CommandContainers::suite).isPresent();
  }

  /** Many services wait for another one by crashing until it is there. */
  private void awaitEndOfRestarts(List<ContainerState> containers, Duration stable)
      throws EnvironmentException {
    Instant deadline = Instant.now().plus(target.startLimit());
    for (ContainerState container : containers) {
      for (InspectContainerResponse now = container.getCurrentContainerInfo();
          isRestarting(now.getState(), stable);
          now = container.getCurrentContainerInfo()) {
        String service = now.getConfig().getLabels().get(ProjectContainers.SERVICE);
        if (Instant.now().isAfter(deadline)) {
          throw EnvironmentException.neverReady("service " + service + " keeps restarting");
        }
        progress.at("waiting for a service to keep running", service);
        ProbeSender.await(CONNECT_MILLIS);
      }
    }
  }

  private static boolean isRestarting(
      InspectContainerResponse.ContainerState state, Duration stable) {
    return Boolean.TRUE.equals(state.getRestarting())
        || Instant.parse(state.getStartedAt()).plus(stable).isAfter(Instant.now());
  }

  private void warnOfTmpfs(BorrowedContainers borrowed) {
    List<String> mounts = new ArrayList<>();
    for (Loan loan : borrowed.loans()) {
      TmpfsMounts.emptiedBy(plan, engine.client(), loan.inspect())
          .forEach(folder -> mounts.add(folder + " of " + loan.node()));
    }
    if (!mounts.isEmpty()) {
      String warning =
          "a kill or shutdown empties each tmpfs (%s), so the system is not to blame for data lost there"
              .formatted(String.join(", ", mounts));
      progress.at("warning", warning);
      borrowed.note(warning);
    }
  }

  private Loan loan(String node, String container, Optional<Capability> ofLinks)
      throws EnvironmentException {
    InspectContainerResponse found = engine.client().inspectContainerCmd(container).exec();
    Stream.of(found.getConfig().getEnv(), found.getArgs())
        .filter(Objects::nonNull)
        .forEach(words -> Secrets.learn(List.of(words)));
    ComposeSecrets.learnMounted(found);
    Loan loan =
        new Loan(
            engine.client(),
            node,
            commands.isPresent() ? CommandContainers.nameOf(found) : found.getId(),
            Loan.addresses(found),
            ofLinks.isPresent());
    if (!isJudgedByTests()) {
      requireRunning(loan);
    }
    if (loan.addresses().isEmpty() && !isJudgedByTests()) {
      throw EnvironmentException.refusal(
          "container %s has no IPv4 address of its own (network mode %s)%s"
              .formatted(loan.name(), found.getHostConfig().getNetworkMode(), hint));
    }
    for (Capability ending : List.of(Capability.KILL, Capability.SHUTDOWN)) {
      if (plan.faults().contains(ending)
          && Boolean.TRUE.equals(found.getHostConfig().getAutoRemove())) {
        throw refusal(
            ending, "containers that outlast their process, and " + loan.name() + " has --rm");
      }
    }
    if (ofLinks.isPresent() && Loan.hasIpv6(found)) {
      throw refusal(
          ofLinks.get(), "networks without IPv6, and " + loan.name() + " is in one with it");
    }
    return loan;
  }

  private static EnvironmentException refusal(Capability fault, String need) {
    return EnvironmentException.refusal("the fault '%s' needs %s".formatted(fault.word(), need));
  }

  private void requireRunning(Loan loan) throws EnvironmentException {
    InspectContainerResponse.ContainerState state = loan.inspect().getState();
    if (Boolean.TRUE.equals(state.getPaused())) {
      throw new EnvironmentException("container %s is paused%s".formatted(loan.name(), hint));
    }
    if (loan.started().isEmpty()) {
      throw new EnvironmentException(
          "container %s has exited with code %s: %s%s"
              .formatted(
                  loan.name(),
                  state.getExitCodeLong(),
                  new NodeLogs(engine.client()).lastLine(loan.container()),
                  hint));
    }
  }

  /**
   * Returns the address on which a container accepts clients.
   *
   * @param isFirst whether no container has been reached yet, so that the engine may be to blame
   */
  private String host(Loan loan, List<Integer> ports, Duration limit, boolean isFirst)
      throws EnvironmentException {
    long deadline = System.nanoTime() + limit.toNanos();
    do {
      for (String host : loan.addresses().values()) {
        if (ports.stream()
            .allMatch(port -> accepts(new HostPort(host, port), Duration.ofMillis(200)))) {
          return host;
        }
      }
      requireRunning(loan);
      progress.at("waiting for port " + ports.get(0), loan.name() + hint);
    } while (System.nanoTime() < deadline && !Thread.currentThread().isInterrupted());
    refuseOtherPort(loan, ports.get(0), limit);
    throw new EnvironmentException(
        "cannot connect to port %s of container %s at %s within %d s: the system must listen on all of its addresses%s; if it has another port, give it with 'ports' in a target file%s"
            .formatted(
                String.join(" and ", ports.stream().map(String::valueOf).toList()),
                loan.name(),
                String.join(", ", loan.addresses().values()),
                limit.toSeconds(),
                isFirst
                    ? ", and these must be reachable from this machine, which they are not with a remote engine, rootless Docker or Docker Desktop"
                    : "",
                hint));
  }

  /**
   * Names the ports on which a container listens in place of the expected one, if there are any.
   */
  private void refuseOtherPort(Loan loan, int expected, Duration waited)
      throws EnvironmentException {
    String host = loan.addresses().values().iterator().next();
    List<String> open =
        NodePorts.exposed(loan).stream()
            .filter(port -> accepts(new HostPort(host, port), Duration.ZERO))
            .map(String::valueOf)
            .toList();
    if (!open.isEmpty() && !open.contains(String.valueOf(expected))) {
      throw EnvironmentException.refusal(
          "after %d s, %s listens on port %s, but not on %d: if clients connect there, write 'ports: {%s: %s}' in a target file%s"
              .formatted(
                  waited.toSeconds(),
                  loan.service(),
                  String.join(" and ", open),
                  expected,
                  loan.service(),
                  open.get(0),
                  hint));
    }
  }

  private Deployment deploy(
      BorrowedContainers borrowed, Map<String, String> hosts, NodePorts ports, boolean changesLinks)
      throws EnvironmentException {
    Map<String, ClientView> direct =
        ClusterLauncher.views(
            target, plan, (node, port) -> new HostPort(hosts.get(node), ports.number(node, port)));
    Optional<ClientRelays> clients = ClientRelays.open(plan, direct);
    List<CommandContainer> all =
        commands.map(each -> each.find(borrowed.loans())).orElse(List.of());
    Optional<RealLinks> links = Optional.empty();
    if (changesLinks) {
      BorrowedLinks between =
          borrowed.link(
              new BorrowedLinks.Probing(plan.cluster(), ClusterLauncher.probePort(target)),
              clients,
              withTestCommands(all));
      KernelCheck.require(plan.faults(), engine, between.any());
      links = Optional.of(new RealLinks(between, between, clients.isPresent()));
    }
    Map<String, ClientView> views = clients.map(ClientRelays::views).orElse(direct);
    Map<String, NodeContainer> processes = new LinkedHashMap<>();
    List<NodeParts> nodes = new ArrayList<>();
    for (Loan loan : borrowed.loans()) {
      ClientView view = views.get(loan.node());
      NodeContainer process =
          new NodeContainer(
              engine.client(),
              loan.node(),
              (port, limit) -> accepts(new HostPort(hosts.get(loan.node()), port), limit),
              loan.container(),
              ports.of(loan.node()).stream().mapToInt(port -> port).findFirst(),
              limit -> NodeQuery.unready(limit, () -> target.ready(view)).join().isEmpty(),
              () ->
                  borrowed.start(loan, commands.flatMap(each -> each.firstStart(loan.container()))),
              () -> false,
              loan.stopSignal());
      process.setStopGrace(loan.stopGrace());
      processes.put(loan.node(), process);
      nodes.add(new NodeParts(process, view));
    }
    return new BorrowedDeployment(
        target,
        views,
        processes,
        borrowed,
        all,
        commands,
        guard,
        new RealCluster(
            TargetAbilities.of(target)
                .withServices(
                    borrowed.loans().stream().collect(Collectors.toMap(Loan::node, Loan::service))),
            nodes,
            List.of(plan.nodes()),
            links,
            ComposeServices.CAPABILITIES,
            EngineError::of));
  }

  private static List<String> withTestCommands(List<CommandContainer> all) {
    return all.stream()
        .filter(each -> !each.executables(TestCommandsTarget.TEMPLATES).isEmpty())
        .map(CommandContainer::service)
        .toList();
  }

  static boolean accepts(HostPort address, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    do {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
        return true;
      } catch (IOException notYet) {
        if (!Threads.sleep(RETRY_MILLIS)) {
          return false;
        }
      }
    } while (System.nanoTime() < deadline);
    return false;
  }
}
