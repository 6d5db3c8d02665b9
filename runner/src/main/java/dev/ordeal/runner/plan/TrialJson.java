package dev.ordeal.runner.plan;

import dev.ordeal.check.Checker;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.environments.simulated.jvm.StartDate;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.text.Json;
import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.NodeNames;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.file.Fingerprint;
import dev.ordeal.targetapi.installed.Version;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.ValueType;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes and reads {@code trial.json}, which holds everything needed to repeat a trial.
 *
 * <p>Options have a field each, in camel case; durations are in nanoseconds. Target, environment
 * and workload also have a field for their settings.
 */
public final class TrialJson {
  private static final int VERSION = StoredFormat.RUN.version();
  private static final JsonMapper JSON =
      Json.JSON
          .rebuild()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();
  private static final TypeReference<LinkedHashMap<String, Object>> OBJECT =
      new TypeReference<>() {};

  /** The name of a setting in the files of 3eb57d82. */
  private static final Map<String, String> RENAMED = Map.of("operationsPerKey", "ops-per-key");

  private TrialJson() {}

  /** Returns the text of the file, without secrets. */
  public static String of(TrialPlan plan, Instant started) {
    return of(plan, started, Secrets::masked);
  }

  /** Returns the text for another JVM, which must not be stored. */
  public static String withSecrets(TrialPlan plan) {
    return of(plan, Instant.EPOCH, UnaryOperator.identity());
  }

  private static String of(
      TrialPlan plan, Instant started, UnaryOperator<Map<String, Object>> filter) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("version", VERSION);
    json.put("name", plan.name());
    json.put("started", started.toString());
    for (TrialOption<?> option : TrialOptions.ALL) {
      switch (option.name()) {
        case "target" -> {
          json.put("target", plan.target().name());
          putUnlessEmpty(json, "targetVersion", plan.target().version());
          Fingerprint.of(plan.target()).ifPresent(each -> json.put(Fingerprint.LABEL, each.text()));
          putUnlessEmpty(json, "targetSettings", filter.apply(plan.target().settings().changes()));
        }
        case "on" -> {
          json.put("environment", plan.environment().name());
          putUnlessEmpty(json, "environmentSettings", environmentSettings(plan));
        }
        case "workload" -> json.put("workload", workload(plan.workload(), filter));
        case "nodes" -> json.put("nodes", plan.nodeNames());
        default -> {
          if (option.kind() != TrialOption.Kind.SETTING) {
            json.put(field(option), value(option, plan));
          }
        }
      }
    }
    putUnlessEmpty(json, NodeNames.FIELD, ServicesTarget.namesOf(plan.target()).byNode());
    json.put("command", plan.command());
    json.put("versions", versions());
    return Json.write(JSON.writerWithDefaultPrettyPrinter(), json) + "\n";
  }

  /** Includes the usual date of simulated Java programs, which is not the day of the run. */
  private static Map<String, Object> environmentSettings(TrialPlan plan) {
    Map<String, Object> settings = new LinkedHashMap<>(plan.environment().settings());
    if (plan.environment() instanceof SimEnvironment
        && plan.target().simulated().isEmpty()
        && plan.target().messageProgram().isEmpty()) {
      settings.putIfAbsent("date", ProgramWorld.DEFAULT.date().toString());
    }
    return settings;
  }

  private static Map<String, Object> withoutUsualDate(Map<String, Object> stored) {
    Map<String, Object> settings = new LinkedHashMap<>(stored);
    settings.remove(StartDate.SETTING, ProgramWorld.DEFAULT.date().toString());
    return settings;
  }

  private static Map<String, Object> workload(
      WorkloadPlan workload, UnaryOperator<Map<String, Object>> filter) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", workload.name());
    json.put("options", filter.apply(workload.settings().toJson()));
    return json;
  }

  private static Map<String, Object> versions() {
    Map<String, Object> versions = new LinkedHashMap<>();
    versions.put("ordeal", Version.ofThisBuild());
    versions.put("java", Runtime.version().toString());
    versions.put(
        "os",
        "%s %s %s, %s processors"
            .formatted(
                System.getProperty("os.name"),
                System.getProperty("os.version"),
                System.getProperty("os.arch"),
                Runtime.getRuntime().availableProcessors()));
    Processor.OF_THIS_MACHINE.ifPresent(processor -> versions.put("processor", processor));
    return versions;
  }

  private static void putUnlessEmpty(Map<String, Object> json, String field, Object value) {
    if (!value.equals("") && !value.equals(Map.of())) {
      json.put(field, value);
    }
  }

  /** Returns {@code clientTimeoutNanos} for the option {@code client-timeout}. */
  private static String field(TrialOption<?> option) {
    StringBuilder field = new StringBuilder();
    for (String word : option.name().split("-", -1)) {
      field.append(
          field.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
    }
    return field + (isDuration(option) ? "Nanos" : "");
  }

  private static boolean isDuration(TrialOption<?> option) {
    return option.type().label().equals(ValueType.duration().label());
  }

  private static Object value(TrialOption<?> option, TrialPlan plan) {
    Object value = option.get().apply(plan);
    return value instanceof Duration duration ? duration.toNanos() : option.json(plan);
  }

  /**
   * Reads a plan; its run store is not part of the file.
   *
   * @throws IllegalArgumentException with one line that says what is wrong
   */
  public static TrialPlan read(String text, Registry registry) {
    JsonNode json = parsed(text);
    Target target =
        ComposeTarget.configured(
            registry.target(text(json, "target")), settings(json.path("targetSettings")));
    Environment environment = registry.environment(text(json, "environment"));
    Trial trial =
        Trial.named(text(json, "name"))
            .target(target)
            .on(environment.with(withoutUsualDate(settings(json.path("environmentSettings")))))
            .workload(workload(json, registry))
            .nodes(nodes(target, field(json, "nodes")));
    for (TrialOption<?> option : TrialOptions.ALL) {
      JsonNode value = json.path(field(option));
      boolean read =
          switch (option.name()) {
            case "on", "target", "workload", "nodes", "name" -> false;
            case "heal", "check-timeout" -> !value.isMissingNode(); // Absent from older files.
            default -> option.kind() != TrialOption.Kind.SETTING;
          };
      if (read) {
        trial = read(option, trial, field(json, field(option)), registry);
      }
    }
    String command = json.path("command").asString("");
    boolean repeats = command.isEmpty() || TrialCommand.listsOptions(command);
    return (repeats ? trial : trial.origin(command)).plan();
  }

  /** Returns the checker of a plan's workload. It needs neither the target nor its files. */
  public static Checker checker(String text, Registry registry) {
    JsonNode json = parsed(text);
    return workload(json, registry).draw(field(json, "seed").asLong(0)).checker();
  }

  private static <T> Trial read(
      TrialOption<T> option, Trial trial, JsonNode value, Registry registry) {
    if (!isDuration(option)) {
      Object plain = Json.converted(() -> JSON.convertValue(value, Object.class));
      try {
        return option.read(trial, plain, registry);
      } catch (IllegalArgumentException e) {
        throw wrong(field(option), e.getMessage());
      }
    }
    if (!value.isIntegralNumber() || !value.canConvertToLong()) {
      throw wrong(field(option), "expected a whole number, found " + value);
    }
    @SuppressWarnings("unchecked") // Only durations have this type.
    T duration = (T) Duration.ofNanos(value.longValue());
    return option.set().set(trial, duration, registry);
  }

  private static WorkloadPlan workload(JsonNode json, Registry registry) {
    JsonNode name = json.path("workload").path("name");
    WorkloadPlan workload;
    try {
      workload = registry.workload(name.asString("register"));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          ("%s: repeat the trial with the program that ran it and seed %s, or add its jar with"
                  + " --classpath")
              .formatted(e.getMessage(), field(json, "seed")),
          e);
    }
    Map<String, Object> options = new LinkedHashMap<>();
    settings(json.path("workload").path("options"))
        .forEach((option, value) -> options.put(RENAMED.getOrDefault(option, option), value));
    try {
      return workload.with(workload.settings().with(options));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("not a trial.json: " + e.getMessage(), e);
    }
  }

  private static JsonNode parsed(String text) {
    try {
      JsonNode json = JSON.readTree(text);
      if (!json.isObject()) {
        throw new IllegalArgumentException("not a trial.json: expected a JSON object");
      }
      JsonNode version = json.path("version");
      StoredFormat.RUN.check("trial.json", version.asString(""));
      if (!version.isMissingNode() && !(version.isInt() && version.asInt(0) == VERSION)) {
        throw wrong("version", "expected %s, found %s".formatted(VERSION, version));
      }
      return json;
    } catch (LaterVersionException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    } catch (JacksonException e) {
      String line = e.getLocation() == null ? "" : "line " + e.getLocation().getLineNr() + ": ";
      throw new IllegalArgumentException("not a trial.json: " + line + e.getOriginalMessage(), e);
    }
  }

  private static JsonNode field(JsonNode json, String name) {
    JsonNode field = json.path(name);
    if (field.isMissingNode()) {
      throw new IllegalArgumentException("not a trial.json: '" + name + "' is missing");
    }
    return field;
  }

  private static String text(JsonNode json, String name) {
    JsonNode field = field(json, name);
    if (!field.isString()) {
      throw wrong(name, "expected a text, found " + field);
    }
    return field.stringValue(null);
  }

  /** Nodes are listed by name, in the order of the target. */
  private static int nodes(Target target, JsonNode names) {
    List<String> expected = names.isArray() ? target.nodeNames(names.size()) : List.of();
    if (expected.isEmpty()
        || !Json.converted(() -> JSON.convertValue(names, Object.class)).equals(expected)) {
      throw wrong(
          "nodes",
          "expected a list %s and so on, found %s"
              .formatted(String.join(", ", target.nodeNames(2)), names));
    }
    return expected.size();
  }

  private static Map<String, Object> settings(JsonNode json) {
    if (json.isMissingNode()) {
      return Map.of();
    }
    if (!json.isObject()) {
      throw new IllegalArgumentException(
          "not a trial.json: settings must be an object, not " + json);
    }
    return Json.converted(() -> JSON.convertValue(json, OBJECT));
  }

  private static IllegalArgumentException wrong(String name, String problem) {
    return new IllegalArgumentException("not a trial.json: '%s': %s".formatted(name, problem));
  }
}
