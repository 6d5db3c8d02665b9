package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.NodeClock;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.real.NodeEvents;
import dev.ordeal.environments.real.NodeParts;
import dev.ordeal.environments.real.NodeQuery;
import dev.ordeal.environments.real.RealCluster;
import dev.ordeal.environments.real.RealLinks;
import dev.ordeal.environments.real.RealNode;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Launches a cluster: creates its containers, starts the processes and returns the deployment. */
public record ClusterLauncher(
    Machines machines,
    ExecutorService workers,
    Target target,
    ClusterPlan plan,
    Labels labels,
    Set<Capability> capabilities) {
  private static final int RETRY_MILLIS = 20;

  /** Returns the lowest port from 7 (echo) upwards that the target does not use. */
  public static int probePort(Target target) {
    return IntStream.iterate(7, port -> port + 1)
        .filter(port -> target.ports().stream().noneMatch(used -> used.number() == port))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the ports that clients connect to; a trial with clients needs one. */
  public static List<Port> clientPorts(Target target) {
    return target.ports().stream().filter(port -> port.role() == Port.Role.CLIENT).toList();
  }

  /**
   * Creates the cluster and starts its processes.
   *
   * @param routes the routes to try for reaching the nodes, the preferred one first
   * @throws EnvironmentException if something cannot be created; the caller removes the rest
   */
  public Deployment deploy(
      List<NodeAccess.Route> routes, Optional<NodeEvents> events, LaunchProgress progress)
      throws EnvironmentException {
    Images images = new Images(machines, BuildProxies.ofThisUser(), workers, progress);
    Map<String, NodeDisk> disks =
        plan.needsDisks() || plan.deletesData()
            ? new DiskFactory(machines, plan, labels, images).create()
            : Map.of();
    Map<String, NodeClock> nodeClocks =
        plan.setsClocks() ? new ClockFactory(machines, plan, labels, images).create() : Map.of();
    ContainerFactory containers =
        new ContainerFactory(machines, workers, target, plan, labels, images, events);
    Map<String, NodeNetwork> networks = containers.networks();
    for (Map.Entry<Engine, List<String>> machine : machines.byEngine().entrySet()) {
      NodeNetwork any = networks.get(machine.getValue().get(0));
      KernelCheck.require(plan.faults(), machine.getKey(), any);
    }
    // One sender for all, since each counts its probes.
    ProbeSender probes = new ProbeSender(plan.cluster(), networks, workers);
    MachineClocks clocks =
        machines.areSeveral() ? MachineClocks.compare(machines, probes) : MachineClocks.SAME;
    NodeAccess.Route route =
        NodeAccess.find(plan.cluster(), networks.values(), probePort(target), routes);
    Map<String, Launch> launches = containers.launches(target, networks, route);
    Upgrade upgrade = Upgrade.NONE;
    if (plan.faults().contains(Capability.UPGRADE)) {
      Target next = target.upgraded().orElseThrow();
      upgrade = Upgrade.of(target, launches, containers.launches(next, networks, route));
    }
    Map<String, ClientView> direct =
        views(target, plan, (node, port) -> route.apply(networks.get(node), port.number()));
    Optional<ClientRelays> clients = ClientRelays.open(plan, direct);
    Map<String, ClientView> views = clients.map(ClientRelays::views).orElse(direct);
    Map<String, NodeContainer> processes = new LinkedHashMap<>();
    Map<String, String> ids = containers.processes(networks, launches, disks);
    ids.forEach((node, id) ->
        processes.put(node, process(containers, networks.get(node), id, views.get(node))));
    ExitWatcher exits = new ExitWatcher(machines, processes, node -> {}, List.of());
    try {
      startAll(processes);
    } catch (EnvironmentException | RuntimeException e) {
      progress.failed(nodes -> copyLogs(processes, launches, nodes));
      exits.close();
      clients.ifPresent(ClientRelays::close);
      throw e;
    }
    DataDeletion deletion = new DataDeletion(disks, launches);
    DockerDeployment.Parts parts =
        new DockerDeployment.Parts(
            labels,
            views,
            clients,
            processes,
            launches,
            disks,
            deletion,
            exits,
            machines,
            new EngineWatch(machines, networks, workers),
            workers);
    PacketRules rules = new PacketRules(networks, workers);
    CutLinks links = new CutLinks(networks.keySet(), rules, probes, workers, clients);
    ImpairedLinks impaired = new ImpairedLinks(networks.keySet(), rules, probes, clocks, workers);
    List<NodeParts> nodes = new ArrayList<>();
    for (String node : plan.nodes()) {
      NodeContainer process = processes.get(node);
      nodes.add(
          new NodeParts(
              process,
              views.get(node),
              Optional.ofNullable(disks.get(node)),
              Optional.ofNullable(nodeClocks.get(node)),
              upgrade.nextVersion(process),
              disks.isEmpty() ? Optional.empty() : Optional.of(() -> deletion.erase(process))));
    }
    return new DockerDeployment(
        target,
        parts,
        new RealCluster(
            target,
            nodes,
            List.copyOf(machines.byEngine().values()),
            Optional.of(new RealLinks(links, impaired, clients.isPresent())),
            capabilities,
            EngineError::of));
  }

  /**
   * Returns where the clients of each node find it and all others.
   *
   * @param address returns the address of a port of a node
   */
  public static Map<String, ClientView> views(
      Target target, ClusterPlan plan, BiFunction<String, Port, HostPort> address) {
    Map<String, Map<String, HostPort>> addresses = new LinkedHashMap<>();
    for (String node : plan.nodes()) {
      Map<String, HostPort> ports = new LinkedHashMap<>();
      for (Port port : clientPorts(target)) {
        ports.put(port.name(), address.apply(node, port));
      }
      addresses.put(node, ports);
    }
    Map<String, ClientView> views = new LinkedHashMap<>();
    plan.nodes().forEach(node -> views.put(node, new ClientView(node, plan.workload(), addresses)));
    return views;
  }

  private NodeContainer process(
      ContainerFactory containers, NodeNetwork network, String container, ClientView view) {
    int clientPort = clientPorts(target).get(0).number();
    DockerClient client = machines.of(network.node()).client();
    return new NodeContainer(
        client,
        network.node(),
        network::awaitAccepts,
        container,
        OptionalInt.of(clientPort),
        limit -> isReady(view, limit),
        () -> {
          client.startContainerCmd(container).exec();
          return Optional.empty();
        },
        () -> containers.isHeld(network.node()),
        "SIGTERM");
  }

  private void startAll(Map<String, NodeContainer> processes) throws EnvironmentException {
    try {
      Parallel.each(
          workers,
          processes.values(),
          process -> {
            process.launch();
            return process;
          });
    } catch (DockerException e) {
      throw new EnvironmentException("cannot start a node: " + EngineError.of(e), e);
    }
    for (NodeContainer process : processes.values()) {
      if (process.state() == RealNode.State.ENDED) {
        throw new EnvironmentException(
            "%s exited right after its start (%s): %s"
                .formatted(
                    process.node(), process.exit(), process.logs().lastLine(process.container())));
      }
    }
  }

  private static void copyLogs(
      Map<String, NodeContainer> processes, Map<String, Launch> launches, Path nodes)
      throws IOException {
    for (NodeContainer process : processes.values()) {
      List<String> files = launches.get(process.node()).logFiles();
      process.logs().copy(process.container(), files, nodes.resolve(process.node()));
    }
  }

  private boolean isReady(ClientView view, Duration limit) {
    // A query may be lost with a connection that a fault broke, so ask again.
    long deadline = System.nanoTime() + limit.toNanos();
    Duration left = limit;
    while (left.toMillis() > 0) {
      if (NodeQuery.unready(left, () -> target.ready(view)).join().isEmpty()) {
        return true;
      }
      if (!Threads.sleep(RETRY_MILLIS)) {
        return false;
      }
      left = Duration.ofNanos(deadline - System.nanoTime());
    }
    return false;
  }
}
