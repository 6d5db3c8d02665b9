package dev.ordeal.report;

import dev.ordeal.history.version.LaterVersionException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The settings in {@code trial.json} as pages show them.
 *
 * @param facts the settings by names such as {@code Workload: keys}, in the order of the file
 * @param command the command line that repeats the trial, or empty
 * @param problems why the file cannot be read, in sentences
 */
public record RunConfiguration(Map<String, String> facts, String command, List<String> problems) {

  private static final String NANOS = "Nanos";

  /** Fields that are no settings, or that the head of the page shows. */
  private static final Set<String> LEFT_OUT = Set.of("version", "name", "started", "command");

  private static final Set<String> OF_CLIENTS =
      Set.of(
          "Target",
          "Target: client services",
          "Workload",
          "Clients",
          "Client timeout",
          "Rate",
          "Duration",
          "Fault interval",
          "Healed nodes",
          "Checker timeout",
          "Nemesis");

  private static final Map<String, String> LABELS =
      Map.of(
          "targetSettings.plant", "Planted bug",
          "workload.name", "Workload",
          "timeLimit", "Duration",
          "interval", "Fault interval",
          "heal", "Healed nodes",
          "checkTimeout", "Checker timeout");

  private static final Map<String, String> GROUPS =
      Map.of(
          "targetSettings",
          "Target",
          "environmentSettings",
          "Environment",
          "workload.options",
          "Workload",
          NodeNames.FIELD,
          "Node",
          "versions",
          "Version");

  /** Copies the settings in their order. */
  public RunConfiguration {
    facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
    problems = List.copyOf(problems);
  }

  /** Reads the settings of a run. */
  public static RunConfiguration read(RunDirectory run) {
    List<String> problems = new ArrayList<>();
    try {
      RunConfiguration read = of(JsonFiles.read(run.trial(), problems));
      return new RunConfiguration(read.facts, read.command, problems);
    } catch (LaterVersionException e) {
      return new RunConfiguration(Map.of(), "", List.of(e.getMessage() + "."));
    }
  }

  /** Takes the settings from the contents of {@code trial.json}, or from a missing node. */
  public static RunConfiguration of(JsonNode trial) {
    Map<String, String> facts = new LinkedHashMap<>();
    trial
        .properties()
        .forEach(field -> {
          if (!LEFT_OUT.contains(field.getKey())) {
            flatten(field.getKey(), field.getValue(), facts);
          }
        });
    if (isOfStack(trial)) {
      facts.keySet().removeIf(label -> OF_CLIENTS.contains(label) || label.startsWith("Node"));
    }
    return new RunConfiguration(facts, trial.path("command").asString(""), List.of());
  }

  /** Returns whether a {@code trial.json} is of a stack that its ordinary tests judge. */
  public static boolean isOfStack(JsonNode trial) {
    return trial.path("target").asString("").equals("test-commands")
        && trial.path("targetSettings").has("tests");
  }

  private static void flatten(String name, JsonNode value, Map<String, String> facts) {
    if (value.isObject()) {
      value
          .properties()
          .forEach(field -> flatten(name + "." + field.getKey(), field.getValue(), facts));
    } else if (name.endsWith(NANOS) && value.isIntegralNumber()) {
      String shorter = name.substring(0, name.length() - NANOS.length());
      facts.put(label(shorter), Quantities.exactDuration(value.asLong(0)));
    } else if (name.equals("rate") && value.isNumber()) {
      facts.put(
          label(name),
          value.asDouble(0) == 0 ? "unlimited" : Quantities.perSecond(value.asDouble(0)));
    } else if (!value.isNull() && !words(value).isEmpty()) {
      facts.put(label(name), words(value));
    }
  }

  private static String label(String name) {
    if (LABELS.containsKey(name)) {
      return LABELS.get(name);
    }
    int dot = name.lastIndexOf('.');
    String group = dot < 0 ? null : GROUPS.get(name.substring(0, dot));
    if (group != null) {
      return group + ": " + name.substring(dot + 1).replace('-', ' ');
    }
    String words = name.replaceAll("([a-z])([A-Z])", "$1 $2").replace('.', ' ');
    return words.isEmpty()
        ? words
        : words.substring(0, 1).toUpperCase(Locale.ROOT)
            + words.substring(1).toLowerCase(Locale.ROOT);
  }

  private static String words(JsonNode value) {
    if (value.isArray()) {
      List<String> parts = new ArrayList<>();
      value.forEach(element -> parts.add(words(element)));
      return String.join(", ", parts);
    }
    return value.isValueNode() ? value.asString("") : value.toString();
  }
}
