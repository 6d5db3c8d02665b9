package dev.ordeal.junit.docker;

import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.environments.simulated.container.ContainerTarget;
import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.jvm.ContainerNode;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.simulator.net.Attachment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** A container that a test has created, as the target of its node. */
public final class TestContainer implements ContainerTarget {
  private final String id;
  private final String name;
  private final ContainerRequest request;
  private final CachedImage image;
  private final ContainerSpec spec;
  private final SortedMap<Integer, Integer> mappedPorts;
  private final ContainerNode node;
  private final ContainerOutput output = new ContainerOutput();
  private final Set<Integer> servedPorts = new TreeSet<>();
  private Optional<Instant> started = Optional.empty();
  private Attachment network;
  private boolean isServer;

  TestContainer(
      String id,
      String name,
      ContainerRequest request,
      CachedImage image,
      ContainerSpec spec,
      SortedMap<Integer, Integer> mappedPorts,
      ContainerNode node) {
    this.id = id;
    this.name = name;
    this.request = request;
    this.image = image;
    this.spec = spec;
    network = spec.network();
    this.mappedPorts = mappedPorts;
    this.node = node;
  }

  String id() {
    return id;
  }

  boolean isCalled(String reference) {
    return id.equals(reference) || id.substring(0, 12).equals(reference) || name.equals(reference);
  }

  public ContainerNode node() {
    return node;
  }

  ContainerOutput output() {
    return output;
  }

  /** Returns whether it is in a network that the test has created. */
  public boolean hasOwnNetwork() {
    return !network.names().keySet().equals(Set.of(ContainerRequest.BRIDGE));
  }

  boolean isIn(String networkName) {
    return network.names().containsKey(networkName);
  }

  /** Joins another network, with the address that it has. */
  void connect(String networkName, List<String> aliases) {
    Map<String, List<String>> names = new TreeMap<>(network.names());
    names.put(
        networkName,
        networkName.equals(ContainerRequest.BRIDGE)
            ? List.of()
            : Stream.concat(Stream.of(name), aliases.stream()).toList());
    network = new Attachment(names, network.extraHosts());
    node.attach(network);
  }

  boolean mountsVolume(String volume) {
    return request.mountsVolume(volume);
  }

  /**
   * If it runs, it must from now on come back after a fault, with the ports on which it listens.
   */
  public void expectToServe() {
    if (!isServer && node.isRunning()) {
      isServer = true;
      node.syncDisk(); // Entry scripts set data up without fsync.
    }
    mappedPorts.keySet().stream().filter(node::listens).forEach(servedPorts::add);
  }

  /** Returns whether it is expected to serve. Any other may end as it likes. */
  public boolean isServer() {
    return isServer;
  }

  /** Returns whether it has yet to listen on one of its ports, as during {@code initdb}. */
  public boolean isBooting() {
    return !isServer
        && node.isRunning()
        && !mappedPorts.isEmpty()
        && mappedPorts.keySet().stream().noneMatch(node::listens);
  }

  void start() {
    started = Optional.of(node.date());
    mappedPorts.forEach(node::map);
    node.start();
  }

  void terminate() {
    isServer = false;
    node.terminate();
  }

  void kill() {
    isServer = false;
    node.kill();
  }

  /** Returns what {@code docker inspect} shows. */
  ObjectNode inspect() {
    ObjectNode all =
        EngineResponse.object().put("Id", id).put("Name", "/" + name).put("Image", image.digest());
    all.set("HostConfig", request.host());
    ObjectNode config =
        all.putObject("Config").put("Hostname", request.hostName().orElse(node.name()));
    Stream.of("Image", "Cmd", "Entrypoint", "ExposedPorts", "Labels", "User", "WorkingDir")
        .forEach(key -> config.set(key, request.json().get(key)));
    node.variables().forEach((key, value) -> config.withArray("Env").add(key + "=" + value));
    all.set("State", state());
    ObjectNode settings = all.putObject("NetworkSettings").put("IPAddress", node.address());
    ObjectNode ports = settings.putObject("Ports");
    mappedPorts.forEach((port, mapped) ->
        ports
            .putArray(port + "/tcp")
            .addObject()
            .put("HostIp", "0.0.0.0")
            .put("HostPort", mapped.toString()));
    ObjectNode networks = settings.putObject("Networks");
    network
        .names()
        .forEach((each, aliases) ->
            aliases.forEach(
                networks
                        .putObject(each)
                        .put("NetworkID", each)
                        .put("IPAddress", node.address())
                        .put("Gateway", node.gateway().getHostAddress())
                        .putArray("Aliases")
                    ::add));
    return all;
  }

  private ObjectNode state() {
    String never = "0001-01-01T00:00:00Z";
    String ofLiving = node.isPaused() ? "paused" : "running";
    String ofStopped = started.isPresent() ? "exited" : "created";
    ObjectNode state =
        EngineResponse.object()
            .put("Status", node.isRunning() ? ofLiving : ofStopped)
            .put("Running", node.isRunning())
            .put("Paused", node.isPaused())
            .put("Restarting", false)
            .put("OOMKilled", false)
            .put("Dead", false)
            .put("ExitCode", node.exitCode().orElse(0))
            .put("StartedAt", started.map(Instant::toString).orElse(never))
            .put("FinishedAt", node.exitCode().isPresent() ? node.date().toString() : never);
    node.health().ifPresent(health -> state.putObject("Health").put("Status", health));
    return state;
  }

  @Override
  public ContainerSpec container(NodeView view, Volumes volumes) {
    return spec;
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return CompletableFuture.completedFuture(
        !isServer
            || (node.isRunning()
                && servedPorts.stream().allMatch(node::listens)
                && node.health().stream().allMatch("healthy"::equals)));
  }

  @Override
  public Duration startLimit() {
    return Duration.ofMinutes(2);
  }

  @Override
  public List<Port> ports() {
    return mappedPorts.keySet().stream()
        .map(port -> new Port("port" + port, port, Port.Role.CLIENT))
        .toList();
  }

  @Override
  public String name() {
    return "container";
  }

  @Override
  public String description() {
    return request.image();
  }

  @Override
  public Launch launch(NodeView view) {
    throw new IllegalStateException("a container runs its image");
  }
}
