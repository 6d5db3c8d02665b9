package dev.ordeal.environments.simulated.container;

import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.simulator.Architecture;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Looks settings up in the table of {@link ContainerSetting}, and collects the differences from
 * Docker.
 */
public final class SettingsCheck {
  private record Rule(String path, Optional<Pattern> values, ContainerSetting row) {}

  private final List<Rule> rules = new ArrayList<>();
  private final Map<ContainerSetting, Set<String>> noted = new TreeMap<>();

  public SettingsCheck(ContainerSetting.Format format) {
    for (ContainerSetting row : ContainerSetting.values()) {
      for (String key : row.keys(format)) {
        String[] parts = key.split("=", 2);
        Optional<Pattern> values = Stream.of(parts).skip(1).findFirst().map(Pattern::compile);
        paths(parts[0]).forEach(path -> rules.add(new Rule(path, values, row)));
      }
    }
  }

  private static Stream<String> paths(String key) {
    String[] parts = key.split("[{,}]", 0);
    return parts.length == 1 ? Stream.of(key) : Stream.of(parts).skip(1).map(parts[0]::concat);
  }

  /** Returns the names of those settings of a container that are refused. */
  public List<String> ofContainer(JsonNode settings) {
    Stream<String> emulated =
        Stream.of(settings.path("platform").asString(""))
            .filter(SettingsCheck::needsEmulation)
            .map("platform: "::concat);
    return Stream.concat(below("", "", settings), emulated).distinct().toList();
  }

  private static boolean needsEmulation(String platform) {
    return Stream.of(platform.replace('-', '_').split("/", -1))
        .map(Architecture::named)
        .anyMatch(named -> named.isPresent() && !named.equals(WorkerHost.architecture()));
  }

  /**
   * The same for the definition of one of the {@code networks}, {@code volumes}, {@code configs} or
   * {@code secrets}.
   */
  public List<String> ofDefinition(String section, String name, JsonNode definition) {
    return below("/" + section + ".", section + "." + name + ".", definition).toList();
  }

  private Stream<String> below(String path, String name, JsonNode settings) {
    return settings
        .propertyStream()
        .flatMap(entry -> {
          String key = entry.getKey();
          boolean isAnyName = !knows(path + key) && knows(path + "*");
          return key.startsWith("x-") && !isAnyName
              ? Stream.empty()
              : check(path + (isAnyName ? "*" : key), name + key, entry.getValue());
        });
  }

  private boolean knows(String path) {
    return rules.stream().anyMatch(rule -> (rule.path + ".").startsWith(path + "."));
  }

  private Stream<String> check(String path, String name, JsonNode value) {
    // An element of a list asks for something even if it is empty.
    return value.isArray()
        ? value.valueStream().flatMap(element -> lookUp(path, name, element, true))
        : lookUp(path, name, value, !isOff(value));
  }

  private Stream<String> lookUp(String path, String name, JsonNode value, boolean isSet) {
    List<Rule> own = rules.stream().filter(rule -> rule.path.equals(path)).toList();
    if (own.isEmpty() && knows(path)) {
      return below(path + ".", name + ".", value);
    }
    boolean dependsOnValue = own.stream().anyMatch(rule -> rule.values.isPresent());
    if (dependsOnValue && value.isObject()) {
      return value.valueStream().flatMap(each -> check(path, name, each));
    }
    Optional<Rule> byValue =
        own.stream()
            .filter(rule ->
                rule.values
                    .filter(values -> values.matcher(value.asString("")).matches())
                    .isPresent())
            .findFirst();
    if (byValue.isEmpty() && !isSet) {
      return Stream.empty();
    }
    ContainerSetting row =
        byValue
            .or(() -> own.stream().filter(rule -> rule.values.isEmpty()).findFirst())
            .map(Rule::row)
            .orElse(ContainerSetting.OTHERS);
    String shown = dependsOnValue ? name + ": " + value.asString("") : name;
    if (row.treatment == ContainerSetting.Treatment.NOTED) {
      note(row, shown);
    }
    return row.treatment == ContainerSetting.Treatment.REFUSED ? Stream.of(shown) : Stream.empty();
  }

  private static boolean isOff(JsonNode value) {
    return value.isContainer() ? value.isEmpty() : value.asString("").matches("|null|false|0");
  }

  /** Notes how the mounts of a container, by their paths, differ from Docker's. */
  public void ofMounts(Map<String, MountSource> mounts) {
    mounts.forEach(
        (path, source) -> source.difference().ifPresent(row -> note(row, "the mount at " + path)));
  }

  public void note(ContainerSetting row, String name) {
    noted.computeIfAbsent(row, any -> new TreeSet<>()).add(name);
  }

  /** Returns a note for each kind of difference that was found. */
  public List<String> notes() {
    return noted.entrySet().stream()
        .map(each ->
            "unlike on Docker (%s), %s"
                .formatted(
                    String.join(", ", each.getValue()), each.getKey().effect.replace("`", "")))
        .toList();
  }
}
