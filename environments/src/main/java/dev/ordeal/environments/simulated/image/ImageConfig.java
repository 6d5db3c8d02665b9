package dev.ordeal.environments.simulated.image;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What an image says about its containers. A part that it leaves open is empty.
 *
 * @param variables in the image's order
 * @param user a name or number, perhaps followed by a colon and a group
 * @param stopSignal a name such as {@code SIGINT}, or a number
 * @param exposedPorts the ports for TCP, in ascending order
 */
public record ImageConfig(
    List<String> entryPoint,
    List<String> command,
    Map<String, String> variables,
    Optional<String> user,
    Optional<String> workingFolder,
    Optional<String> stopSignal,
    List<String> volumes,
    List<Integer> exposedPorts,
    Optional<HealthCheck> healthCheck,
    Map<String, String> labels) {

  /**
   * A health check, with Docker's defaults for what the image leaves open.
   *
   * @param command the program and its arguments, with the image's shell if the check needs one
   */
  public record HealthCheck(
      List<String> command,
      Duration interval,
      Duration timeout,
      Duration startPeriod,
      Duration startInterval,
      int retries) {}

  /**
   * Reads the field {@code config} of an image's configuration, or a request to the engine, which
   * has the same form.
   */
  public static ImageConfig of(JsonNode config) {
    Map<String, String> variables = new LinkedHashMap<>();
    for (String variable : texts(config.path("Env"))) {
      String[] parts = variable.split("=", 2);
      if (parts.length == 2) {
        variables.put(parts[0], parts[1]);
      }
    }
    Map<String, String> labels = new TreeMap<>();
    config
        .path("Labels")
        .properties()
        .forEach(each -> labels.put(each.getKey(), each.getValue().asString("")));
    return new ImageConfig(
        texts(config.path("Entrypoint")),
        texts(config.path("Cmd")),
        Collections.unmodifiableMap(variables),
        text(config.path("User")),
        text(config.path("WorkingDir")),
        text(config.path("StopSignal")),
        keys(config.path("Volumes")).sorted().toList(),
        keys(config.path("ExposedPorts"))
            .filter(port -> port.matches("\\d{1,5}(/tcp)?"))
            .map(port -> Integer.valueOf(port.replace("/tcp", "")))
            .sorted()
            .toList(),
        healthCheck(config.path("Healthcheck"), texts(config.path("Shell"))),
        Collections.unmodifiableMap(labels));
  }

  /** Returns what a container runs. An entry point of its own also discards the image's command. */
  public List<String> commandLine(Optional<List<String>> ownEntryPoint, List<String> own) {
    boolean inherits = own.isEmpty() && ownEntryPoint.orElse(List.of()).isEmpty();
    List<String> first = ownEntryPoint.orElse(entryPoint);
    return Stream.concat(
            first.equals(List.of("")) ? Stream.empty() : first.stream(),
            (inherits ? command : own).stream())
        .toList();
  }

  private static Optional<HealthCheck> healthCheck(JsonNode check, List<String> shell) {
    List<String> test = texts(check.path("Test"));
    if (test.size() < 2) {
      return Optional.empty();
    }
    List<String> command = new ArrayList<>(test.subList(1, test.size()));
    if (test.get(0).equals("CMD-SHELL")) {
      command.addAll(0, shell.isEmpty() ? List.of("/bin/sh", "-c") : shell);
    }
    int retries = check.path("Retries").asInt(0);
    return Optional.of(
        new HealthCheck(
            List.copyOf(command),
            duration(check.path("Interval"), 30),
            duration(check.path("Timeout"), 30),
            duration(check.path("StartPeriod"), 0),
            duration(check.path("StartInterval"), 5),
            retries > 0 ? retries : 3));
  }

  private static Duration duration(JsonNode nanos, int defaultSeconds) {
    return nanos.asLong(0) > 0
        ? Duration.ofNanos(nanos.asLong(0))
        : Duration.ofSeconds(defaultSeconds);
  }

  public static List<String> texts(JsonNode list) {
    return list.valueStream().map(node -> node.asString("")).toList();
  }

  /** Reads a text of the engine's JSON, in which an empty one means none. */
  public static Optional<String> text(JsonNode node) {
    return Optional.ofNullable(node.stringValue(null)).filter(text -> !text.isEmpty());
  }

  private static Stream<String> keys(JsonNode object) {
    return object.propertyStream().map(Map.Entry::getKey);
  }
}
