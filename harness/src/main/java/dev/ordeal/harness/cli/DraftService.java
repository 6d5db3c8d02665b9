package dev.ordeal.harness.cli;

import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.ComposeValues;
import dev.ordeal.environments.stack.PortMapping;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What {@code init} guesses about a service. */
record DraftService(ComposeService service) {
  private static final Pattern JOB =
      Pattern.compile(
          "(.*[-_])?(init|setup|creator|migrate|migrations?|seed|backups?|cli|client|arbiter|exporter)([-_].*|\\d*)");
  private static final Pattern CLIENT_PROGRAM =
      Pattern.compile(
          "(\\S*sh -c )?(\\S*/)?(sleep \\w+$|(sleep \\w+\\W+)?(redis-cli|etcdctl|psql|mongosh|cqlsh|kafka-topics)\\b).*",
          Pattern.DOTALL);
  private static final String ANY_PORT =
      "(?i)(?:port[= ]|(?:localhost|\\d\\.\\d+|[= ]):)(\\d{2,5})\\b";

  String name() {
    return service.name();
  }

  private static Stream<String> words(JsonNode value) {
    if (value.isObject()) {
      return value
          .propertyStream()
          .map(each -> each.getKey() + "=" + String.join(" ", words(each.getValue()).toList()));
    }
    return ComposeValues.texts(value).stream();
  }

  private String text(String separator, String... keys) {
    return Stream.of(keys)
        .map(service.keys()::path)
        .flatMap(DraftService::words)
        .collect(Collectors.joining(separator));
  }

  /** Returns its image, or how that is built. */
  String origin() {
    return text(" ", service.text("image").isPresent() ? "image" : "build");
  }

  /**
   * Returns the name of its image without registry and tag; if it is built, the first word of its
   * own.
   */
  String program() {
    return service.text("image").isPresent()
        ? origin().replaceAll(".*/|[:@][^/]*$", "")
        : name().replaceFirst("[-_\\d].*", "");
  }

  String command() {
    return text(" ", "entrypoint", "command");
  }

  /** Returns a line with its command, one for each variable, and its health check. */
  String settings() {
    return command() + "\n" + text("\n", "environment", "healthcheck");
  }

  /** Returns whether a regular expression occurs in the {@link #settings}. */
  boolean has(String pattern) {
    return Pattern.compile(pattern, Pattern.MULTILINE).matcher(settings()).find();
  }

  /** Returns the first group of each occurrence in the {@link #settings}. */
  Stream<String> find(String pattern) {
    return find(pattern, settings());
  }

  private static Stream<String> find(String pattern, String text) {
    return Pattern.compile(pattern, Pattern.MULTILINE)
        .matcher(text)
        .results()
        .map(found -> found.group(1));
  }

  /** Returns the ports inside the container that it publishes or exposes. */
  List<Integer> declaredPorts() {
    return numbers(
        Stream.concat(service.ports().stream(), service.exposedPorts().stream())
            .filter(PortMapping::isTcp)
            .map(PortMapping::target));
  }

  /** Returns all numbers that look like its ports, the likeliest first. */
  List<Integer> possiblePorts() {
    return Stream.of(
            numbers(find(ANY_PORT, text(" ", "healthcheck"))),
            declaredPorts(),
            numbers(find(ANY_PORT)))
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  static List<Integer> numbers(Stream<String> ports) {
    return ports
        .filter(port -> port.matches("[1-9]\\d{0,4}"))
        .map(Integer::valueOf)
        .filter(port -> port <= 65_535)
        .distinct()
        .toList();
  }

  /** Returns whether it serves no clients: a job, a Sentinel, an arbiter or a controller. */
  boolean isHelper() {
    boolean sentinel =
        (name() + program() + command()).contains("sentinel")
            && !has("redis-server(?![^&;\\n]*sentinel)");
    return sentinel || isJob() || has("PROCESS_ROLES=controller$|REPLICA_SET_MODE=arbiter");
  }

  boolean isJob() {
    return JOB.matcher(name()).matches() || CLIENT_PROGRAM.matcher(command()).matches();
  }

  boolean hasPorts() {
    return !service.ports().isEmpty();
  }

  boolean isBuilt() {
    return service.keys().has("build");
  }

  /** Returns whether its image or the first word of its command has such a name. */
  boolean runs(Pattern programs) {
    return Stream.of(program(), command().split("\\s", 2)[0].replaceFirst(".*/", ""))
        .anyMatch(programs.asMatchPredicate());
  }

  boolean uses(DraftService other) {
    return service.dependsOn(other.name()) || mentions(other);
  }

  /** Returns whether its settings name another service as a host. */
  boolean mentions(DraftService other) {
    return !name().equals(other.name())
        && Stream.concat(
                Stream.of(other.name()),
                Stream.of("hostname", "container_name")
                    .flatMap(key -> other.service.text(key).stream()))
            .anyMatch(host -> has("(?<![\\w-])" + Pattern.quote(host) + "(?![\\w-])"));
  }
}
