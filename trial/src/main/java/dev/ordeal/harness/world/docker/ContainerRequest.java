package dev.ordeal.harness.world.docker;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.harness.environment.container.ContainerSpec;
import dev.ordeal.harness.environment.container.RestartPolicy;
import dev.ordeal.harness.environment.container.Volumes;
import dev.ordeal.harness.environment.image.CachedImage;
import dev.ordeal.harness.environment.image.ImageConfig;
import dev.ordeal.simulator.linux.Container;
import dev.ordeal.simulator.linux.Mount;
import dev.ordeal.simulator.linux.Volume;
import dev.ordeal.simulator.net.Attachment;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The settings with which a test creates a container, in the form of the Engine API. */
record ContainerRequest(JsonNode json) {
  static final String BRIDGE = "bridge";

  private static final Pattern APPLIED =
      Pattern.compile(
          "Binds|ExtraHosts|Init|NetworkMode|PortBindings|PublishAllPorts|ReadonlyRootfs|Tmpfs");

  /** Limits and permissions that mean nothing to the simulated kernel. */
  private static final Pattern IDLE =
      Pattern.compile(
          "AutoRemove|CapAdd|CapDrop|Cpu.*|LogConfig|Memory.*|NanoCpus|Oom.*|SecurityOpt|ShmSize|Ulimits");

  private static final Pattern IDLE_CAPABILITY =
      Pattern.compile("(CAP_)?(IPC_LOCK|SYS_NICE|SYS_RESOURCE)");

  String image() {
    return json.path("Image").asText();
  }

  JsonNode host() {
    return json.path("HostConfig");
  }

  List<String> origin() {
    return json.path("Labels").path(EngineRequest.ORIGIN).asText().lines().toList();
  }

  /** Refuses what the simulation would otherwise silently leave out. */
  void check() throws Unsupported {
    for (Map.Entry<String, JsonNode> setting : host().properties()) {
      JsonNode value = setting.getValue();
      boolean isSet =
          value.isContainerNode() ? !value.isEmpty() : !value.asText().matches("|null|false|0");
      refuseIf(
          isSet
              && !APPLIED.matcher(setting.getKey()).matches()
              && !IDLE.matcher(setting.getKey()).matches(),
          "The setting " + setting.getKey());
    }
    for (String capability : texts(host().path("CapAdd"))) {
      refuseIf(!IDLE_CAPABILITY.matcher(capability).matches(), "The capability " + capability);
    }
    for (String bind : texts(host().path("Binds"))) {
      refuseIf(
          bind.matches(".*\\.sock(:.*)?|/(dev|proc|sys)[/:].*"),
          "The mount " + bind.split(":", 2)[0]);
    }
    for (Map.Entry<String, JsonNode> port : host().path("PortBindings").properties()) {
      refuseIf(
          !port.getKey().endsWith("/tcp") || !hostPort(port.getValue()).matches("\\d*"),
          "The mapped port " + port.getKey());
    }
    for (String extra : texts(host().path("ExtraHosts"))) {
      refuseIf(!extra.matches("[^:]+:(host-gateway|(\\d+\\.){3}\\d+)"), "The extra host " + extra);
    }
    refuseIf(network().matches("host|container:.*"), "The network mode " + network());
    refuseIf(
        json.path("Tty").asBoolean() || json.path("OpenStdin").asBoolean(),
        "The terminal or open input");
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
    if (host().path("PublishAllPorts").asBoolean()) {
      image.exposedPorts().forEach(port -> asked.put(port, ""));
    }
    host()
        .path("PortBindings")
        .properties()
        .forEach(
            each ->
                asked.put(
                    Integer.valueOf(each.getKey().replace("/tcp", "")), hostPort(each.getValue())));
    SortedMap<Integer, Integer> ports = new TreeMap<>();
    asked.forEach(
        (port, fixed) ->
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
  ContainerSpec spec(CachedImage cached, String node, Attachment network, Volumes volumes) {
    ImageConfig own = ImageConfig.of(json);
    ImageConfig image = cached.config();
    List<String> command =
        new ArrayList<>((json.hasNonNull("Entrypoint") ? own : image).entryPoint());
    if (command.equals(List.of(""))) {
      command.clear();
    }
    command.addAll((own.command().isEmpty() && own.entryPoint().isEmpty() ? image : own).command());
    Map<String, String> variables =
        new LinkedHashMap<>(Map.of("HOSTNAME", hostName().orElse(node)));
    variables.putAll(image.variables());
    variables.putAll(own.variables());
    Container container =
        new Container(
            cached.files(),
            mounts(image, volumes),
            own.user().or(image::user).orElse(""),
            own.workingFolder().or(image::workingFolder).orElse(""),
            hostName(),
            own.stopSignal().or(image::stopSignal).orElse(""),
            host().path("ReadonlyRootfs").asBoolean(),
            host().path("Init").asBoolean());
    return new ContainerSpec(
        container,
        command,
        variables,
        Map.of(),
        network,
        (json.at("/Healthcheck/Test").isEmpty() ? image : own).healthCheck(),
        RestartPolicy.NEVER);
  }

  private List<Mount> mounts(ImageConfig image, Volumes volumes) {
    Map<String, Mount> mounts = new TreeMap<>();
    image
        .volumes()
        .forEach(
            path -> mounts.put(path, new Mount.OfVolume(path, Volume.named("anonymous"), false)));
    for (String bind : texts(host().path("Binds"))) {
      String[] parts = (bind + ":").split(":", -1);
      Volume volume =
          parts[0].startsWith("/") ? volumes.copyOf(Path.of(parts[0])) : volumes.named(parts[0]);
      mounts.put(parts[1], new Mount.OfVolume(parts[1], volume, parts[2].startsWith("ro")));
    }
    host()
        .path("Tmpfs")
        .fieldNames()
        .forEachRemaining(path -> mounts.put(path, new Mount.Tmpfs(path)));
    return List.copyOf(mounts.values());
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }

  private static Optional<String> text(JsonNode value) {
    return Optional.ofNullable(value.textValue()).filter(text -> !text.isEmpty());
  }
}
