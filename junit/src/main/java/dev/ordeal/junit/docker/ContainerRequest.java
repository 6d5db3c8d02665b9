package dev.ordeal.junit.docker;

import static dev.ordeal.environments.simulated.image.ImageConfig.text;
import static dev.ordeal.environments.simulated.image.ImageConfig.texts;

import dev.ordeal.environments.simulated.container.ContainerDefinition;
import dev.ordeal.environments.simulated.container.ContainerSetting;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.environments.simulated.container.MountSource;
import dev.ordeal.environments.simulated.container.SettingsCheck;
import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.environments.stack.HealthOverride;
import dev.ordeal.environments.stack.RestartPolicy;
import dev.ordeal.simulator.linux.ContainerOptions;
import dev.ordeal.simulator.linux.Ulimit;
import dev.ordeal.simulator.net.Attachment;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The settings with which a test creates a container, in the form of the Engine API. */
record ContainerRequest(JsonNode json) {
  static final String BRIDGE = "bridge";

  String image() {
    return json.path("Image").asString("");
  }

  JsonNode host() {
    return json.path("HostConfig");
  }

  List<String> origin() {
    return json.path("Labels").path(EngineRequest.ORIGIN).asString("").lines().toList();
  }

  /** Refuses what cannot be simulated, and returns notes on what differs from Docker. */
  List<String> check() throws Unsupported {
    SettingsCheck check = new SettingsCheck(ContainerSetting.Format.ENGINE);
    List<String> refused = new ArrayList<>(check.ofContainer(host()));
    refused.addAll(check.ofContainer(((ObjectNode) json.deepCopy()).without("HostConfig")));
    refuseIf(!refused.isEmpty(), "The setting " + String.join(" and ", refused));
    check.ofMounts(mounts());
    for (Map.Entry<String, JsonNode> port : host().path("PortBindings").properties()) {
      refuseIf(
          !port.getKey().endsWith("/tcp") || !hostPort(port.getValue()).matches("\\d*"),
          "The mapped port " + port.getKey());
    }
    for (String extra : texts(host().path("ExtraHosts"))) {
      refuseIf(!extra.matches("[^:]+:(host-gateway|(\\d+\\.){3}\\d+)"), "The extra host " + extra);
    }
    return check.notes();
  }

  private void refuseIf(boolean isAsked, String what) throws Unsupported {
    if (isAsked) {
      throw new Unsupported(what + " of the container " + image());
    }
  }

  String network() {
    return text(host().path("NetworkMode")).filter(mode -> !mode.equals("default")).orElse(BRIDGE);
  }

  List<String> aliases() {
    return json.at("/NetworkingConfig/EndpointsConfig")
        .valueStream()
        .flatMap(each -> texts(each.path("Aliases")).stream())
        .toList();
  }

  /** Returns the host's port for each port of the container that is to be mapped. */
  SortedMap<Integer, Integer> ports(ImageConfig image, Supplier<Integer> freePort) {
    SortedMap<Integer, String> asked = new TreeMap<>();
    if (host().path("PublishAllPorts").asBoolean(false)) {
      image.exposedPorts().forEach(port -> asked.put(port, ""));
    }
    host()
        .path("PortBindings")
        .properties()
        .forEach(each ->
            asked.put(
                Integer.valueOf(each.getKey().replace("/tcp", "")), hostPort(each.getValue())));
    SortedMap<Integer, Integer> ports = new TreeMap<>();
    asked.forEach((port, fixed) ->
        ports.put(port, fixed.matches("0?") ? freePort.get() : Integer.valueOf(fixed)));
    return ports;
  }

  private static String hostPort(JsonNode bindings) {
    return text(bindings.at("/0/HostPort")).orElse("");
  }

  /** Containers find each other by name only in a network that the test has created. */
  Attachment attachment(String network, String name, InetAddress gateway) throws IOException {
    Map<String, InetAddress> extraHosts = new TreeMap<>();
    for (String extra : texts(host().path("ExtraHosts"))) {
      String[] parts = extra.split(":", 2);
      extraHosts.put(
          parts[0], parts[1].equals("host-gateway") ? gateway : InetAddress.getByName(parts[1]));
    }
    List<String> names = new ArrayList<>(List.of(name));
    hostName().ifPresent(names::add);
    names.addAll(aliases());
    return new Attachment(
        network.equals("none")
            ? Map.of()
            : Map.of(network, network.equals(BRIDGE) ? List.of() : names),
        extraHosts);
  }

  Optional<String> hostName() {
    return text(json.path("Hostname"));
  }

  /** Fills in what the request leaves open from the image. */
  ContainerSpec spec(CachedImage image, String node, Attachment network, Volumes volumes)
      throws Unsupported {
    ImageConfig own = ImageConfig.of(json);
    ContainerDefinition container =
        new ContainerDefinition(node, image)
            .command(
                Optional.of(own.entryPoint()).filter(any -> json.hasNonNull("Entrypoint")),
                own.command())
            .user(own.user())
            .folder(own.workingFolder())
            .stopSignal(own.stopSignal())
            .hostName(hostName())
            .readOnly(host().path("ReadonlyRootfs").asBoolean(false))
            .init(host().path("Init").asBoolean(false))
            .health(health())
            .options(options());
    for (String variable : texts(json.path("Env"))) {
      String[] parts = variable.split("=", 2);
      container.variable(parts[0], Stream.of(parts).skip(1).findFirst());
    }
    own.volumes().forEach(path -> container.mount(path, MountSource.anonymous(node, path, false)));
    mounts().forEach(container::mount);
    return container.spec(volumes, network, RestartPolicy.NEVER, List.of());
  }

  private HealthOverride health() {
    JsonNode check = json.path("Healthcheck");
    Function<String, Optional<Duration>> time =
        key ->
            Optional.of(check.path(key).asLong(0))
                .filter(nanos -> nanos > 0)
                .map(Duration::ofNanos);
    return new HealthOverride(
        texts(check.path("Test")),
        time.apply("Interval"),
        time.apply("Timeout"),
        time.apply("StartPeriod"),
        time.apply("StartInterval"),
        Optional.of(check.path("Retries").asInt(0)).filter(retries -> retries > 0));
  }

  private ContainerOptions options() {
    Map<Ulimit, Ulimit.Limit> limits = new TreeMap<>();
    for (JsonNode limit : host().path("Ulimits")) {
      limits.put(
          ContainerDefinition.ulimit(limit.path("Name").asString("")),
          new Ulimit.Limit(limit.path("Soft").asLong(0), limit.path("Hard").asLong(0)));
    }
    return new ContainerOptions(
        texts(host().path("GroupAdd")),
        limits,
        text(json.path("Domainname")),
        json.path("Tty").asBoolean(false),
        json.path("OpenStdin").asBoolean(false));
  }

  boolean mountsVolume(String name) {
    return texts(host().path("Binds")).stream().anyMatch(bind -> bind.startsWith(name + ":"));
  }

  private Map<String, MountSource> mounts() throws Unsupported {
    Map<String, MountSource> mounts = new TreeMap<>();
    for (String bind : texts(host().path("Binds"))) {
      String[] parts = (bind + ":").split(":", -1);
      boolean readOnly = List.of(parts[2].split(",", -1)).contains("ro");
      Optional<MountSource> source =
          parts[0].startsWith("/")
              ? MountSource.ofMachine(parts[0], parts[1], readOnly)
              : Optional.of(new MountSource.Named(parts[0], readOnly));
      refuseIf(source.isEmpty(), "The mount " + parts[0]);
      mounts.put(parts[1], source.orElseThrow());
    }
    host()
        .path("Tmpfs")
        .properties()
        .forEach(each ->
            mounts.put(each.getKey(), new MountSource.InMemory(each.getValue().asString(""))));
    return mounts;
  }
}
