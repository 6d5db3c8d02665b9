package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.NodeClock;
import dev.ordeal.environments.NodeLaunch;
import dev.ordeal.environments.OtherUser;
import dev.ordeal.environments.real.NodeEvents;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.targetapi.shell.Shell;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * Creates the parts of a cluster in the order of their dependencies: images, the trial's network, a
 * container that holds each node's network, and, once the addresses are known, a container for each
 * node's process.
 */
record ContainerFactory(
    Machines machines,
    Executor workers,
    Target target,
    ClusterPlan plan,
    Labels labels,
    Images images,
    Optional<NodeEvents> events) {
  private static final int START_ATTEMPTS = 3;

  /** Returns whether a fault is about to land at an event of this node. */
  boolean isHeld(String node) {
    return events.filter(watched -> watched.holds(node)).isPresent();
  }

  /**
   * Creates the trial's network and a network container for each node; returns these by node.
   *
   * @throws EnvironmentException if an image cannot be built or the engine refuses
   */
  Map<String, NodeNetwork> networks() throws EnvironmentException {
    String image = images.ofNetwork();
    try {
      String network =
          machines
              .first()
              .client()
              .createNetworkCmd()
              .withName(plan.cluster())
              .withDriver(machines.areSeveral() ? "overlay" : "bridge")
              .withAttachable(machines.areSeveral())
              .withCheckDuplicate(true)
              .withLabels(labels.ofTrial())
              .exec()
              .getId();
      return Parallel.each(workers, plan.nodes(), node -> holder(image, network, node));
    } catch (DockerException e) {
      throw refused("the trial's network", e);
    }
  }

  private NodeNetwork holder(String image, String network, String node) {
    Engine engine = machines.of(node);
    DockerClient client = engine.client();
    int probePort = ClusterLauncher.probePort(target);
    Ports bindings = new Ports();
    List<ExposedPort> exposed = new ArrayList<>();
    ClusterLauncher.clientPorts(target).stream()
        .map(Port::number)
        .forEach(port -> exposed.add(ExposedPort.tcp(port)));
    exposed.add(ExposedPort.tcp(probePort));
    // Without a host port the engine chooses a free one, which stays as long as the container runs.
    Ports.Binding binding =
        engine.publishingAddress().map(Ports.Binding::bindIp).orElseGet(Ports.Binding::empty);
    exposed.forEach(port -> bindings.add(new PortBinding(binding, port)));
    HostConfig config =
        HostConfig.newHostConfig()
            .withNetworkMode(network)
            .withCapAdd(Capability.NET_ADMIN)
            .withPortBindings(bindings);
    String container =
        ImageCommands.createContainer(client, image)
            .withName(plan.cluster() + "-" + node + "-net")
            .withHostName(node)
            .withAliases(node)
            .withLabels(labels.of(node, Labels.NETWORK))
            .withEntrypoint("ordeal-network")
            .withCmd("hold", Integer.toString(probePort), NodeAccess.greeting(plan.cluster(), node))
            .withExposedPorts(exposed)
            .withHostConfig(config)
            .exec()
            .getId();
    startHolder(client, container);
    var settings = client.inspectContainerCmd(container).exec().getNetworkSettings();
    String address = settings.getNetworks().values().iterator().next().getIpAddress();
    Map<Integer, HostPort> published = new TreeMap<>();
    settings
        .getPorts()
        .getBindings()
        .forEach((port, hostPorts) ->
            published.put(
                port.getPort(),
                new HostPort(engine.host(), Integer.parseInt(hostPorts[0].getHostPortSpec()))));
    NodeNetwork holder =
        new NodeNetwork(new Exec(client), node, container, List.of(address), probePort, published);
    if (machines.areSeveral()) {
      holder.forwardPublishedPorts();
    }
    return holder;
  }

  /**
   * Starts a network container; if another program takes a chosen port first, the engine chooses
   * again.
   */
  private static void startHolder(DockerClient client, String container) {
    for (int attempt = 1; ; attempt++) {
      try {
        client.startContainerCmd(container).exec();
        return;
      } catch (InternalServerErrorException e) {
        boolean portTaken =
            e.getMessage() != null && e.getMessage().contains("address already in use");
        if (!portTaken || attempt == START_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /**
   * Creates the containers of the nodes' processes with their files, without starting them.
   *
   * @param launches the command and files of each node
   * @param disks the disks for the nodes' data, by node; nodes without one keep it in the container
   * @return the containers' ids by node
   * @throws EnvironmentException if the image cannot be built or the engine refuses
   */
  Map<String, String> processes(
      Map<String, NodeNetwork> networks, Map<String, Launch> launches, Map<String, NodeDisk> disks)
      throws EnvironmentException {
    String image = images.of(target.image());
    try {
      return Parallel.each(
          workers,
          plan.nodes(),
          node -> process(image, networks.get(node), launches.get(node), disks.get(node)));
    } catch (DockerException e) {
      throw refused("the nodes' containers", e);
    }
  }

  /**
   * @param disk may be null
   */
  private String process(String image, NodeNetwork network, Launch launch, NodeDisk disk) {
    String node = network.node();
    DockerClient client = machines.of(node).client();
    Map<String, String> variables = new LinkedHashMap<>(launch.environment());
    HostConfig config =
        HostConfig.newHostConfig()
            .withNetworkMode("container:" + network.container())
            // Logs must be readable when the trial ends, whatever the engine's default driver.
            .withLogConfig(new LogConfig(LogConfig.LoggingType.JSON_FILE));
    limit(config, launch.container());
    List<Bind> volumes = new ArrayList<>();
    if (disk != null) {
      volumes.add(new Bind(disk.volume(), new Volume(DockerNodeView.DATA)));
    }
    if (plan.setsClocks()) {
      volumes.add(ClockFactory.volume(plan));
      variables.putAll(NodeClock.variables(ClockFactory.DIRECTORY, node));
    }
    if (events.isPresent()) {
      events.get().addTo(variables, node);
      // Unlike a bind, a mount is refused by an engine that does not see the directory.
      String shared = events.get().directory().toString();
      config.withMounts(
          List.of(
              new Mount()
                  .withType(MountType.BIND)
                  .withSource(shared)
                  .withTarget(shared)
                  .withReadOnly(true)));
    }
    List<String> environment = new ArrayList<>();
    variables.forEach((name, value) -> environment.add(name + "=" + value));
    config.withBinds(volumes);
    String container =
        ImageCommands.createContainer(client, image)
            .withName(plan.cluster() + "-" + node)
            .withLabels(labels.of(node, Labels.PROCESS))
            .withEntrypoint(OtherUser.command(launch, DockerNodeView.ROOT))
            .withEnv(environment)
            .withHostConfig(config)
            .exec()
            .getId();
    TarArchive archive = new TarArchive();
    String root = DockerNodeView.ROOT.substring(1);
    archive.directory(root).directory(root + "/data").directory(root + "/config");
    archive.files(DockerNodeView.CONFIG, launch.files());
    archive.files(DockerNodeView.DATA, launch.dataFiles());
    archive.copyTo(client, container);
    return container;
  }

  private static void limit(HostConfig config, Launch.Container limits) {
    if (limits.mebibytes() > 0) {
      long bytes = limits.mebibytes() * 1_048_576L;
      config.withMemory(bytes).withMemorySwap(bytes); // No swap on top.
    }
    if (limits.cpus() > 0) {
      config.withNanoCPUs((long) (limits.cpus() * 1e9));
    }
  }

  /**
   * Asks a version of the target for each node's command and files; it needs the addresses for
   * them.
   *
   * @param route by which clients reach the nodes
   */
  Map<String, Launch> launches(
      Target version, Map<String, NodeNetwork> networks, NodeAccess.Route route)
      throws EnvironmentException {
    Map<String, Launch> launches = new LinkedHashMap<>();
    for (String node : plan.nodes()) {
      launches.put(
          node,
          NodeLaunch.of(
              version, new DockerNodeView(plan.cluster(), node, networks, target.ports(), route)));
    }
    return launches;
  }

  private EnvironmentException refused(String what, DockerException e) {
    String hint =
        e.getMessage() != null && e.getMessage().contains("address pool")
            ? " (too many networks: `" + Shell.ordeal("clean") + "` removes those of dead trials)"
            : "";
    return new EnvironmentException(
        "cannot create %s of %s: %s%s".formatted(what, plan.cluster(), EngineError.of(e), hint), e);
  }
}
