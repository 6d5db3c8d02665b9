package dev.ordeal.harness.environment.compose;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.harness.environment.container.ContainerDefinition;
import dev.ordeal.harness.environment.container.HealthOverride;
import dev.ordeal.harness.environment.container.RestartPolicy;
import dev.ordeal.simulator.linux.ContainerOptions;
import dev.ordeal.simulator.linux.Exec;
import dev.ordeal.simulator.linux.Ulimit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A service, whose keys override the settings of its image. */
public record ComposeService(String name, JsonNode keys) {
  private static final Pattern TCP_PORT = Pattern.compile("(?:.*:)?(\\d{1,5})(-\\d+)?(/tcp)?");

  /** The conditions of {@code depends_on}. */
  public enum Condition {
    SERVICE_STARTED,
    SERVICE_HEALTHY,
    SERVICE_COMPLETED_SUCCESSFULLY
  }

  /** A service that another one waits for; unless it is required, only until it has failed. */
  public record Dependency(String service, Condition condition, boolean required) {}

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

  /** Applies its keys, except for mounts and networks. */
  void applyTo(ContainerDefinition container) {
    container
        .command(
            ComposeValues.command(keys.path("entrypoint")),
            ComposeValues.command(keys.path("command")).orElse(List.of()))
        .user(text("user"))
        .folder(text("working_dir"))
        .stopSignal(text("stop_signal"))
        .readOnly(keys.path("read_only").asBoolean())
        .init(keys.path("init").asBoolean())
        .health(health())
        .options(options());
    ComposeValues.entries(keys.path("environment"))
        .forEach((variable, value) -> container.variable(variable, ComposeValues.text(value)));
  }

  private ContainerOptions options() {
    Map<Ulimit, Ulimit.Limit> limits = new TreeMap<>();
    ComposeValues.entries(keys.path("ulimits"))
        .forEach(
            (resource, limit) ->
                limits.put(
                    ContainerDefinition.ulimit(resource),
                    new Ulimit.Limit(
                        limit.path("soft").asLong(limit.asLong()),
                        limit.path("hard").asLong(limit.asLong()))));
    return new ContainerOptions(
        ComposeValues.texts(keys.path("group_add")),
        limits,
        text("domainname"),
        keys.path("tty").asBoolean(),
        keys.path("stdin_open").asBoolean());
  }

  /** Returns the container's TCP ports that are published; of a range, the first. */
  List<Integer> publishedPorts() {
    return keys.path("ports")
        .valueStream()
        .map(
            port ->
                port.isObject()
                    ? port.path("target").asText() + "/" + port.path("protocol").asText("tcp")
                    : port.asText())
        .map(TCP_PORT::matcher)
        .filter(Matcher::matches)
        .map(port -> Integer.valueOf(port.group(1)))
        .distinct()
        .sorted()
        .toList();
  }

  List<Exec> startHooks() {
    return keys.path("post_start").valueStream().map(ComposeService::hook).toList();
  }

  private static Exec hook(JsonNode hook) {
    Map<String, String> variables = new TreeMap<>();
    ComposeValues.entries(hook.path("environment"))
        .forEach(
            (variable, value) ->
                ComposeValues.text(value).ifPresent(text -> variables.put(variable, text)));
    return new Exec(
        ComposeValues.command(hook.path("command")).orElse(List.of()),
        variables,
        ComposeValues.text(hook.path("user")),
        ComposeValues.text(hook.path("working_dir")));
  }

  HealthOverride health() {
    JsonNode own = keys.path("healthcheck");
    List<String> test =
        own.path("test").isTextual()
            ? List.of("CMD-SHELL", own.path("test").asText())
            : ComposeValues.texts(own.path("test"));
    return new HealthOverride(
        own.path("disable").asBoolean() ? List.of("NONE") : test,
        ComposeValues.duration(own.path("interval")),
        ComposeValues.duration(own.path("timeout")),
        ComposeValues.duration(own.path("start_period")),
        ComposeValues.duration(own.path("start_interval")),
        Optional.of(own.path("retries").asInt()).filter(retries -> retries > 0));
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
