package dev.ordeal.runner.plan;

import static dev.ordeal.runner.plan.TrialOption.Kind.DETAIL;
import static dev.ordeal.runner.plan.TrialOption.Kind.IDENTITY;
import static dev.ordeal.runner.plan.TrialOption.Kind.SETTING;

import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.nemesis.Heal;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.targetapi.file.FileLevel;
import dev.ordeal.workload.settings.Durations;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The table of all trial options. To add one, add a line here: the command line, nightly and
 * experiment files, {@code trial.json}, the command that repeats a trial, regressions and scenarios
 * follow.
 */
public final class TrialOptions {
  private static final ValueType<String> NAME = ValueType.text("NAME");
  private static final int NODES_MAX = 99;
  private static final int CLIENTS_MAX = 10_000;
  private static final int LATENCY_MAX_MILLIS = 60_000;
  private static final double RATE_MIN = 0.001;
  private static final double RATE_MAX = 1_000_000;

  /** All options, in the order of commands. Target and workload come before their settings. */
  public static final List<TrialOption<?>> ALL =
      List.of(
          new TrialOption<>(
              "on",
              IDENTITY,
              ValueType.text("sim|local|docker"),
              "Where the nodes run",
              plan -> plan.environment().name(),
              (trial, name, registry) -> trial.on(registry.environment(name))),
          ofDocker(
              DockerEnvironment.ENGINES,
              "URLS",
              "Container engines of the machines that run the nodes, comma-separated"),
          ofCompose(
              DockerEnvironment.COMPOSE,
              "FILE",
              "Compose file whose services are started for the trial, and removed afterwards"),
          ofDocker(
              DockerEnvironment.PROJECT,
              "NAME",
              "Running Compose project to test in place of a file; it is left running"),
          ofCompose(
              DockerEnvironment.SERVICES,
              "NAMES",
              "Services of Compose that are nodes, comma-separated; the others take the larger side of a partition"),
          ofDocker(
              DockerEnvironment.SHARE,
              "NAMES",
              "Your own volumes, paths, networks, containers or ports that the trial may use and change, comma-separated"),
          new TrialOption<>(
              "target",
              IDENTITY,
              NAME,
              "System on trial, or a YAML file that describes it",
              plan -> plan.target().name(),
              (trial, name, registry) -> trial.target(registry.target(name))),
          setting(
              "node",
              ValueType.text("PROGRAM"),
              "Program of a node that reads and writes messages, as for Maelstrom"),
          setting("plant", ValueType.text("ID"), "Known bug to plant in every node, such as M05"),
          new TrialOption<>(
              "nodes",
              DETAIL,
              ValueType.whole(1, NODES_MAX),
              "Number of nodes",
              TrialPlan::nodes,
              (trial, nodes, registry) -> trial.nodes(nodes)),
          new TrialOption<>(
              "workload",
              IDENTITY,
              NAME,
              "What clients do",
              plan -> plan.workload().name(),
              (trial, name, registry) -> trial.workload(registry.workload(name))),
          new TrialOption<>(
              "nemesis",
              IDENTITY,
              ValueType.text("FAULTS"),
              "Faults to inject, comma-separated, or walk, or none",
              plan -> plan.nemesis().text(),
              (trial, text, registry) -> trial.nemesis(text, registry.faults())),
          new TrialOption<>(
              "heal",
              DETAIL,
              ValueType.of("all|core|NODE:FATE,…", Heal::parse, Heal::words),
              "Which nodes recover at the end: all, a random core that keeps every majority, or all"
                  + " but those named, each dead, paused, cut, mute or deaf",
              TrialPlan::heal,
              (trial, heal, registry) -> trial.heal(heal)),
          new TrialOption<>(
              "interval",
              DETAIL,
              ValueType.duration(),
              "Mean duration of a fault and of the pause between faults",
              TrialPlan::interval,
              (trial, interval, registry) -> trial.interval(interval)),
          new TrialOption<>(
              "time-limit",
              DETAIL,
              ValueType.duration(),
              "Duration of the test",
              TrialPlan::timeLimit,
              (trial, limit, registry) -> trial.timeLimit(limit)),
          new TrialOption<>(
              "clients",
              DETAIL,
              ValueType.whole(1, CLIENTS_MAX),
              "Concurrent clients",
              TrialPlan::clients,
              (trial, clients, registry) -> trial.clients(clients)),
          new TrialOption<>(
              "rate",
              DETAIL,
              ValueType.number(RATE_MIN, RATE_MAX),
              "Operations per second over all clients",
              TrialPlan::rate,
              (trial, rate, registry) -> trial.rate(rate)),
          setting("keys", ValueType.whole(1, 1_000_000), "Keys in use at a time"),
          setting(
              "ops-per-key",
              ValueType.whole(1, 1_000_000_000),
              "Operations per key before switching to a new key"),
          setting(
              "values",
              ValueType.oneOf("unique", "small"),
              "Written values: unique per key, or 0 to 4"),
          setting(
              "latency",
              ValueType.whole(0, LATENCY_MAX_MILLIS),
              "Mean latency between such nodes, in milliseconds"),
          setting(
              "latency-dist",
              ValueType.oneOf("constant", "uniform", "exponential"),
              "Distribution of the latency"),
          setting(
              "topology",
              ValueType.oneOf("grid", "line", "tree", "tree2", "tree3", "tree4", "total"),
              "Neighbours of each node in the workload broadcast"),
          setting(
              "availability",
              ValueType.text("total|SHARE"),
              "Share of the operations that must succeed"),
          new TrialOption<>(
              "client-timeout",
              DETAIL,
              ValueType.duration(),
              "Client timeout; the outcome of the operation is then unknown",
              TrialPlan::clientTimeout,
              (trial, timeout, registry) -> trial.clientTimeout(timeout)),
          new TrialOption<>(
              "seed",
              IDENTITY,
              ValueType.seed(),
              "Seed of every random decision",
              TrialPlan::seed,
              (trial, seed, registry) -> trial.seed(seed)),
          new TrialOption<>(
              "twice",
              SETTING,
              ValueType.flag(),
              "On sim: run the trial again, and fail if its seed does not repeat it",
              plan -> (Boolean) plan.environment().settings().get(SimEnvironment.TWICE),
              (trial, twice, registry) ->
                  trial.environmentSettings(Map.of(SimEnvironment.TWICE, twice))),
          new TrialOption<>(
              "date",
              SETTING,
              ValueType.text("YYYY-MM-DD"),
              "On sim: the day on which Java and Linux programs start",
              plan -> (String) plan.environment().settings().get("date"),
              (trial, date, registry) -> trial.environmentSettings(Map.of("date", date))),
          new TrialOption<>(
              "name",
              IDENTITY,
              NAME,
              "Name in the run store",
              TrialPlan::name,
              (trial, name, registry) -> trial.name(name)),
          new TrialOption<>(
              "check-timeout",
              DETAIL,
              // Nightly runs compare themselves with earlier ones by commands that say 1m, not 60s.
              ValueType.duration().written(Durations::text),
              "Time limit for the checker",
              TrialPlan::checkTimeout,
              (trial, timeout, registry) -> trial.checkTimeout(timeout)));

  private TrialOptions() {}

  /** Returns the flag of a setting of the environment {@code docker}. */
  private static TrialOption<String> ofDocker(String name, String label, String description) {
    return new TrialOption<>(
        name,
        SETTING,
        ValueType.text(label),
        description,
        plan -> (String) plan.environment().settings().get(name),
        (trial, value, registry) -> trial.environmentSettings(Map.of(name, value)));
  }

  /**
   * Returns the flag of a setting that the environment has on Docker, and the target in the
   * simulation.
   */
  private static TrialOption<String> ofCompose(String name, String label, String description) {
    return new TrialOption<>(
        name,
        SETTING,
        ValueType.text(label),
        description,
        plan ->
            (String)
                ComposeTarget.of(plan.target())
                    .map(target -> target.settings().changes())
                    .orElseGet(plan.environment()::settings)
                    .get(name),
        (trial, value, registry) -> trial.environmentSettings(Map.of(name, value)));
  }

  /** Returns the flag of a setting; only plans whose target or workload declares it have it. */
  private static <T> TrialOption<T> setting(String name, ValueType<T> type, String description) {
    return new TrialOption<>(
        name,
        SETTING,
        type,
        description,
        plan -> flagged(plan, name, type),
        (trial, value, registry) -> trial.set(name, type.json().apply(value)));
  }

  /**
   * Returns the value of a setting for its flag, or null if the flag does not apply: no setting has
   * this name, both target and workload have one, or a user's setting has another type.
   */
  private static <T> T flagged(TrialPlan plan, String name, ValueType<T> type) {
    Settings target = plan.target().settings();
    Settings workload = plan.workload().settings();
    if (target.find(name).isPresent() && workload.find(name).isPresent()) {
      return null;
    }
    Object value = target.changes().getOrDefault(name, workload.toJson().get(name));
    try {
      return value == null ? null : type.read(value);
    } catch (IllegalArgumentException notOfThisType) {
      return null;
    }
  }

  /**
   * Returns an option by its name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static TrialOption<?> named(String name) {
    return ALL.stream()
        .filter(option -> option.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown option '" + name + "'"));
  }

  /** Returns the names of the options that files write below {@code trial:}, and {@code set}. */
  public static List<String> ofFiles() {
    List<String> names = new ArrayList<>();
    ALL.stream()
        .filter(option -> option.kind() != IDENTITY)
        .forEach(option -> names.add(option.name()));
    names.add("set");
    return List.copyOf(names);
  }

  /**
   * Checks the range of every option of a plan.
   *
   * @throws IllegalArgumentException with one line that names the option and what is right
   */
  public static void check(TrialPlan plan) {
    of(plan).forEach(option -> option.check(plan));
  }

  /**
   * Leaves out the flags of settings that a plan lacks, since each would build all its settings.
   */
  static Stream<TrialOption<?>> of(TrialPlan plan) {
    Set<String> names = new HashSet<>(plan.environment().settings().keySet());
    plan.target().settings().declared().forEach(each -> names.add(each.name()));
    plan.workload().settings().declared().forEach(each -> names.add(each.name()));
    return ALL.stream().filter(option -> option.kind() != SETTING || names.contains(option.name()));
  }

  /**
   * Returns the settings of a plan that have no flag of their own and differ from their defaults,
   * by the name that {@link Trial#set} takes.
   */
  public static Map<String, Object> settings(TrialPlan plan) {
    Settings target = plan.target().settings();
    Settings workload = plan.workload().settings();
    Map<String, Object> settings = new LinkedHashMap<>();
    target
        .changes()
        .forEach((name, value) ->
            settings.put(workload.find(name).isPresent() ? "target." + name : name, value));
    FileLevel.changes(plan.target(), workload)
        .forEach((name, value) ->
            settings.put(target.find(name).isPresent() ? "workload." + name : name, value));
    of(plan)
        .filter(option -> option.kind() == SETTING && option.get().apply(plan) != null)
        .forEach(option -> settings.remove(option.name()));
    ComposeTarget.of(plan.target())
        .ifPresent(any -> ComposeTarget.RECORDED.forEach(settings::remove));
    return settings;
  }

  /** Masks the value of a flag that stands for a setting of the target, such as {@code --node}. */
  static String shown(TrialOption<?> option, TrialPlan plan, String value) {
    return option.kind() == SETTING && plan.target().settings().find(option.name()).isPresent()
        ? Secrets.masked(option.name(), value)
        : value;
  }
}
