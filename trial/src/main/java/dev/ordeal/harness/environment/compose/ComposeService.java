package dev.ordeal.harness.environment.compose;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.harness.environment.container.RestartPolicy;
import dev.ordeal.harness.environment.image.CachedImage;
import dev.ordeal.harness.environment.image.ImageConfig;
import dev.ordeal.simulator.linux.Container;
import dev.ordeal.simulator.linux.Mount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;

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

  private static final ImageConfig.HealthCheck USUAL_CHECK =
      new ImageConfig.HealthCheck(
          List.of(),
          Duration.ofSeconds(30),
          Duration.ofSeconds(30),
          Duration.ZERO,
          Duration.ofSeconds(5),
          3);

  /** Returns its name without a number or a last single letter: db for db1, db-2 and db_c. */
  String kind() {
    return name.replaceAll("[-_.]?\\d+|[-_.][a-zA-Z]$", "");
  }

  int replicas() {
    return keys.at("/deploy/replicas").asInt(keys.path("scale").asInt(1));
  }

  Optional<String> text(String key) {
    return ComposeValues.text(keys.path(key)).filter(text -> !text.isEmpty());
  }

  public List<Dependency> dependencies() {
    Map<String, Dependency> all = new TreeMap<>();
    Stream.of("links", "volumes_from")
        .flatMap(key -> ComposeValues.texts(keys.path(key)).stream())
        .map(link -> link.replaceAll("^service:|:.*", ""))
        .forEach(other -> all.put(other, new Dependency(other, Condition.SERVICE_STARTED, true)));
    ComposeValues.entries(keys.path("depends_on"))
        .forEach(
            (other, how) -> {
              String condition =
                  how.path("condition").asText("service_started").toUpperCase(Locale.ROOT);
              all.put(
                  other,
                  new Dependency(
                      other, Condition.valueOf(condition), how.path("required").asBoolean(true)));
            });
    return List.copyOf(all.values());
  }

  /** An entry point of the service also discards the image's command. */
  List<String> command(ImageConfig image) {
    Optional<List<String>> entryPoint = ComposeValues.command(keys.path("entrypoint"));
    List<String> words = new ArrayList<>(entryPoint.orElse(image.entryPoint()));
    boolean keepsCommand = entryPoint.orElse(List.of()).isEmpty();
    if (words.equals(List.of(""))) {
      words.clear();
    }
    words.addAll(
        ComposeValues.command(keys.path("command"))
            .filter(own -> !own.isEmpty())
            .orElse(keepsCommand ? image.command() : List.of()));
    if (words.isEmpty()) {
      throw new IllegalArgumentException(
          "service " + name + " needs a command, since its image has none");
    }
    return words;
  }

  /** A variable without a value removes that of the image. */
  Map<String, String> environment(ImageConfig image) {
    Map<String, String> all = new TreeMap<>(image.variables());
    ComposeValues.entries(keys.path("environment"))
        .forEach(
            (variable, value) ->
                ComposeValues.text(value)
                    .ifPresentOrElse(text -> all.put(variable, text), () -> all.remove(variable)));
    return all;
  }

  Container container(CachedImage image, List<Mount> mounts, String hostName) {
    return new Container(
        image.files(),
        mounts,
        text("user").or(image.config()::user).orElse(""),
        text("working_dir").or(image.config()::workingFolder).orElse(""),
        Optional.of(hostName),
        text("stop_signal").or(image.config()::stopSignal).orElse(""),
        keys.path("read_only").asBoolean(),
        keys.path("init").asBoolean());
  }

  Optional<ImageConfig.HealthCheck> healthCheck(ImageConfig image) {
    JsonNode own = keys.path("healthcheck");
    ImageConfig.HealthCheck inherited = image.healthCheck().orElse(USUAL_CHECK);
    List<String> test = ComposeValues.texts(own.path("test"));
    List<String> command = inherited.command();
    if (own.path("test").isTextual()) {
      command = List.of("/bin/sh", "-c", test.get(0));
    } else if (!test.isEmpty()) {
      Stream<String> shell =
          test.get(0).equals("CMD-SHELL") ? Stream.of("/bin/sh", "-c") : Stream.empty();
      command = Stream.concat(shell, test.stream().skip(1)).toList();
    }
    if (command.isEmpty() || own.path("disable").asBoolean()) {
      return Optional.empty();
    }
    return Optional.of(
        new ImageConfig.HealthCheck(
            command,
            ComposeValues.duration(own.path("interval")).orElse(inherited.interval()),
            ComposeValues.duration(own.path("timeout")).orElse(inherited.timeout()),
            ComposeValues.duration(own.path("start_period")).orElse(inherited.startPeriod()),
            ComposeValues.duration(own.path("start_interval")).orElse(inherited.startInterval()),
            own.path("retries").asInt() > 0 ? own.path("retries").asInt() : inherited.retries()));
  }

  RestartPolicy restartPolicy() {
    JsonNode deployed = keys.at("/deploy/restart_policy");
    String[] words = text("restart").orElse("no").split(":", 2);
    int retries =
        deployed.path("max_attempts").asInt(words.length > 1 ? Integer.parseInt(words[1]) : 0);
    return switch (deployed.path("condition").asText(words[0])) {
      case "always", "unless-stopped", "any" -> new RestartPolicy(true, true, OptionalInt.empty());
      case "on-failure" ->
          new RestartPolicy(
              true, false, retries > 0 ? OptionalInt.of(retries) : OptionalInt.empty());
      default -> RestartPolicy.NEVER;
    };
  }
}
