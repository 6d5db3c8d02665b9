package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.egress.SharedHosts;
import dev.ordeal.environments.stack.PortMapping;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Rewrites services so that they use none of the user's containers, image tags and ports. */
final class ServiceIsolation {
  private static final String HOST = SharedHosts.HOST;

  private static final String CONTAINER = "container:";

  private static final Pattern ADVERTISED =
      Pattern.compile("(?i)(?:advertis|announce)[\\w.-]*[= ]+((?:, +|\\S)+)");
  private static final Pattern ADDRESS = Pattern.compile("([\\w.-]+):(\\d+)");

  private final Map<String, ObjectNode> services;
  private final String project;
  private final Sharing sharing;

  /** The service of each {@code container_name}. */
  private final Map<String, String> named = new HashMap<>();

  ServiceIsolation(ComposeConfig config, String project, Sharing sharing) {
    this.services = config.services();
    this.project = project;
    this.sharing = sharing;
    services.forEach((name, service) ->
        ComposeConfig.texts(service.path("container_name")).forEach(each -> named.put(each, name)));
  }

  /**
   * Changes the services.
   *
   * @param hasClients whether Ordeal's clients talk to a service
   * @param ofMachine the addresses of this machine
   */
  void apply(Predicate<String> hasClients, List<InetAddress> ofMachine) {
    Set<String> outer = new HashSet<>(SharedHosts.NAMES_OF_MACHINE);
    ofMachine.stream()
        .filter(each -> !each.isLoopbackAddress())
        .forEach(each -> outer.add(each.getHostAddress()));
    // A proxy of the user's would find the containers by their labels, and send them requests.
    boolean readsLabels =
        services.values().stream()
            .anyMatch(each -> each.path("volumes").toString().contains("docker.sock"));
    renameImages();
    services.forEach((name, service) -> {
      namespaces(name, service);
      otherContainers(name, service);
      waysOut(name, service, outer);
      ports(name, service, hasClients.test(name));
      aliasContainerName(service);
      service.remove("logging");
      if (!readsLabels) {
        service.remove(List.of("labels", "label_file"));
      }
    });
  }

  /**
   * A build or a pull would move a tag from which the user's containers are made. Each service of a
   * built image builds it, because Compose 1 would pull it for those that come before its builder.
   */
  private void renameImages() {
    Map<String, ObjectNode> builds = new HashMap<>();
    for (ObjectNode service : services.values()) {
      if (service.get("build") instanceof ObjectNode build) {
        Stream.of(service.path("image"), build.path("tags"))
            .flatMap(images -> ComposeConfig.texts(images).stream())
            .forEach(image -> builds.putIfAbsent(tag(image), build));
        build.remove(List.of("tags", "cache_to", "pull"));
      }
    }
    int count = 0;
    for (ObjectNode service : services.values()) {
      if (!service.path("pull_policy").asString("").matches("never|build")) {
        service.remove("pull_policy");
      }
      ObjectNode build = builds.get(tag(service.path("image").asString("")));
      if (build != null) {
        service.putIfAbsent("build", build);
        service.put("image", project + "-image-" + count++);
      }
    }
  }

  private static String tag(String image) {
    return image.replaceFirst(":latest$", "");
  }

  private void namespaces(String name, ObjectNode service) {
    for (String key : List.of("network_mode", "pid", "ipc")) {
      String mode = service.path(key).asString("");
      String why = "service %s has '%s: %s'".formatted(name, key, mode);
      if (mode.equals(HOST)) {
        sharing.require(HOST, why);
      } else if (mode.startsWith(CONTAINER)) {
        serviceOf(mode.substring(CONTAINER.length()), why)
            .ifPresent(own -> service.put(key, "service:" + own));
      } else if (key.equals("network_mode")
          && !mode.matches("|none|service:.*")
          && !sharing.allows(mode)) {
        service.remove(key);
      }
    }
    if (!service.has("network_mode") && service.path("networks").isEmpty()) {
      service.putObject("networks").putObject("default");
    }
  }

  private void otherContainers(String name, ObjectNode service) {
    for (String from : take(service, "volumes_from")) {
      // Compose 1 writes a prefix that it does not read.
      String source = from.replaceFirst("^service:(?=.*:)", "");
      if (from.startsWith(CONTAINER)) {
        String container = from.split(":", -1)[1];
        source =
            serviceOf(
                    container,
                    "service %s has the volumes of container %s".formatted(name, container))
                .map(own -> own + from.substring((CONTAINER + container).length()))
                .orElse(from);
      }
      service.withArrayProperty("volumes_from").add(source);
    }
    for (String link : take(service, "external_links")) {
      String[] parts = link.split(":", -1);
      serviceOf(parts[0], "service %s links to container %s".formatted(name, parts[0]))
          .ifPresentOrElse(
              own -> service.withArrayProperty("links").add(own + ":" + parts[parts.length - 1]),
              () -> service.withArrayProperty("external_links").add(link));
    }
  }

  private static List<String> take(ObjectNode service, String key) {
    return service.has(key) ? ComposeConfig.texts(service.remove(key)) : List.of();
  }

  /** Returns the service of a container's name; any other container must be shared. */
  private Optional<String> serviceOf(String container, String why) {
    if (!named.containsKey(container)) {
      sharing.require(container, why);
    }
    return Optional.ofNullable(named.get(container));
  }

  /** Through this machine, a service reaches the ports that the user's containers publish. */
  private void waysOut(String name, ObjectNode service, Set<String> outer) {
    Stream.of((settings(service) + " " + service.path("extra_hosts")).split("[^\\w.-]+"))
        .filter(word -> outer.contains(word.toLowerCase(Locale.ROOT)))
        .filter(word ->
            sharing.allows(HOST)
                || !(sharing.hosts().mentions(word) || sharing.hosts().mentions(HOST)))
        .forEach(address ->
            sharing.require(HOST, "service %s names this machine (%s)".formatted(name, address)));
    if (service.has("provider") || service.path("use_api_socket").asBoolean(false)) {
      sharing.require(HOST, "service %s has 'provider' or 'use_api_socket'".formatted(name));
    }
  }

  private static String settings(ObjectNode service) {
    return Stream.of("environment", "entrypoint", "command")
        .flatMap(key -> ComposeConfig.texts(service.path(key)).stream())
        .collect(Collectors.joining(" "));
  }

  /** A published port would take requests that are meant for the user's own servers. */
  private void ports(String name, ObjectNode service, boolean isNode) {
    JsonNode ports = service.path("ports");
    service.remove("ports");
    // Compose 2 passes a range on as it is, and docker-java cannot read such a container.
    Set<String> exposed = new TreeSet<>();
    take(service, "expose")
        .forEach(entry -> exposed.addAll(PortMapping.of(StringNode.valueOf(entry)).exposed()));
    for (JsonNode port : ports) {
      PortMapping mapping = PortMapping.of(port);
      String published = mapping.published().orElse("");
      exposed.addAll(mapping.exposed());
      if (!published.isEmpty() && sharing.allows(published)) {
        service.withArrayProperty("ports").add(port);
      } else if (isNode && advertises(name, service, published)) {
        sharing.require(
            published,
            "service %s sends its clients to port %s of this machine".formatted(name, published));
      }
    }
    exposed.forEach(port -> service.withArrayProperty("expose").add(port));
  }

  /** Returns whether a server gives its clients this port with a host that is not its container. */
  private static boolean advertises(String name, ObjectNode service, String port) {
    Set<String> own =
        new HashSet<>(
            List.of(
                name,
                "0.0.0.0",
                service.path("hostname").asString(""),
                service.path("container_name").asString("")));
    for (JsonNode network : service.path("networks")) {
      own.add(network.path("ipv4_address").asString(""));
      own.addAll(ComposeConfig.texts(network.path("aliases")));
    }
    return ADVERTISED
        .matcher(settings(service).replaceAll("\\$\\w+", ""))
        .results()
        .flatMap(setting -> ADDRESS.matcher(setting.group(1)).results())
        .anyMatch(address -> address.group(2).equals(port) && !own.contains(address.group(1)));
  }

  private static void aliasContainerName(ObjectNode service) {
    for (String alias : take(service, "container_name")) {
      for (ObjectNode network : ComposeConfig.section(service, "networks").values()) {
        if (!ComposeConfig.texts(network.path("aliases")).contains(alias)) {
          network.withArrayProperty("aliases").add(alias);
        }
      }
    }
  }
}
