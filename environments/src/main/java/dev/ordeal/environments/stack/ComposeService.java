package dev.ordeal.environments.stack;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A service, whose keys override the settings of its image. */
public record ComposeService(String name, JsonNode keys) {

  /** The conditions of {@code depends_on}. */
  public enum Condition {
    SERVICE_STARTED,
    SERVICE_HEALTHY,
    SERVICE_COMPLETED_SUCCESSFULLY
  }

  /** A service that another one waits for; unless it is required, only until it has failed. */
  public record Dependency(String service, Condition condition, boolean required) {}

  /** Returns its name without a number or a last single letter: db for db1, db-2 and db_c. */
  public String kind() {
    return name.replaceAll("[-_.]?\\d+|[-_.][a-zA-Z]$", "");
  }

  public int replicas() {
    return keys.at("/deploy/replicas").asInt(keys.path("scale").asInt(1));
  }

  public Optional<String> text(String key) {
    return ComposeValues.text(keys.path(key)).filter(text -> !text.isEmpty());
  }

  public List<Dependency> dependencies() {
    Map<String, Dependency> all = new TreeMap<>();
    Stream.of("links", "volumes_from")
        .flatMap(key -> ComposeValues.texts(keys.path(key)).stream())
        .map(link -> link.replaceAll("^service:|:.*", ""))
        .forEach(other -> all.put(other, new Dependency(other, Condition.SERVICE_STARTED, true)));
    ComposeValues.entries(keys.path("depends_on"))
        .forEach((other, how) -> {
          String condition =
              how.path("condition").asString("service_started").toUpperCase(Locale.ROOT);
          all.put(
              other,
              new Dependency(
                  other, Condition.valueOf(condition), how.path("required").asBoolean(true)));
        });
    return List.copyOf(all.values());
  }

  /** Returns its entry point; empty if the image's applies. */
  public Optional<List<String>> entryPoint() {
    return ComposeValues.command(keys.path("entrypoint"));
  }

  public List<String> command() {
    return ComposeValues.command(keys.path("command")).orElse(List.of());
  }

  public List<PortMapping> ports() {
    return keys.path("ports").valueStream().map(PortMapping::of).toList();
  }

  public List<PortMapping> exposedPorts() {
    return keys.path("expose").valueStream().map(PortMapping::of).toList();
  }

  /** Returns the container's TCP ports that are published; of a range, the first. */
  public List<Integer> publishedPorts() {
    return ports().stream()
        .filter(PortMapping::isTcp)
        .flatMap(port -> port.targets().stream().limit(1))
        .distinct()
        .sorted()
        .toList();
  }

  public List<VolumeMount> volumes() {
    return keys.path("volumes").valueStream().map(VolumeMount::of).toList();
  }

  /** Returns how long a stop waits before it kills. */
  public Duration stopGrace() {
    return keys.has("stop_grace_period")
        ? ComposeValues.duration(keys.path("stop_grace_period")).orElse(Duration.ZERO)
        : Duration.ofSeconds(10);
  }

  public boolean limitsMemory() {
    return keys.has("mem_limit") || keys.at("/deploy/resources/limits").has("memory");
  }

  public boolean hasOwnNetwork() {
    return !text("network_mode").orElse("").matches("host|none|(service|container):.*");
  }

  public boolean hasFixedAddress() {
    return !keys.path("networks").findValues("ipv4_address").isEmpty();
  }

  /** Returns whether {@code compose restart} of another service restarts it too. */
  public boolean restartsWith(String other) {
    return keys.path("depends_on").path(other).path("restart").asBoolean(false);
  }

  public boolean dependsOn(String other) {
    return dependencies().stream().anyMatch(each -> each.service().equals(other));
  }

  public HealthOverride health() {
    JsonNode own = keys.path("healthcheck");
    List<String> test =
        own.path("test").isString()
            ? List.of("CMD-SHELL", own.path("test").asString(""))
            : ComposeValues.texts(own.path("test"));
    return new HealthOverride(
        own.path("disable").asBoolean(false) ? List.of("NONE") : test,
        ComposeValues.duration(own.path("interval")),
        ComposeValues.duration(own.path("timeout")),
        ComposeValues.duration(own.path("start_period")),
        ComposeValues.duration(own.path("start_interval")),
        Optional.of(own.path("retries").asInt(0)).filter(retries -> retries > 0));
  }

  public RestartPolicy restartPolicy() {
    JsonNode deployed = keys.at("/deploy/restart_policy");
    String[] words = text("restart").orElse("no").split(":", 2);
    int retries =
        deployed.path("max_attempts").asInt(words.length > 1 ? Integer.parseInt(words[1]) : 0);
    return switch (deployed.path("condition").asString(words[0])) {
      case "always", "unless-stopped", "any" -> new RestartPolicy(true, true, OptionalInt.empty());
      case "on-failure" ->
          new RestartPolicy(
              true, false, retries > 0 ? OptionalInt.of(retries) : OptionalInt.empty());
      default -> RestartPolicy.NEVER;
    };
  }
}
