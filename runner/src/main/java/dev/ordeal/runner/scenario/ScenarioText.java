package dev.ordeal.runner.scenario;

import dev.ordeal.environments.simulated.jvm.Races;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.history.Operation;
import dev.ordeal.history.text.Json;
import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.runner.plan.TrialOption;
import dev.ordeal.runner.walk.InjectionText;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.TimeText;
import dev.ordeal.simulator.Architecture;
import dev.ordeal.targetapi.file.FileLevel;
import dev.ordeal.targetapi.file.Fingerprint;
import dev.ordeal.workload.Consistency;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.TimedOperation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Writes a scenario as lines of text: the options of the trial, then its events.
 *
 * <pre>
 * target paxos plant="M09" partitions=1
 * nodes 3
 * seed 4711
 * until 4s
 * expect I01
 * at 0.5s: n1 write k0 1
 * at 0.6s: kill n1 for 1.4s
 * </pre>
 *
 * <p>A client is named after its node; further clients of the node are {@code n1#1}, {@code n1#2}.
 */
public final class ScenarioText {
  /** Stands for the key of operations that have none. */
  static final String NO_KEY = "-";

  private static final String RECORDED_ON = "# Recorded on ";

  private ScenarioText() {}

  /** A line with its time, and the time by which it is sorted. */
  private record Line(long at, long place, String text) {}

  /**
   * Returns the scenario's text.
   *
   * @param title the comment lines at the beginning
   */
  public static String of(Scenario scenario, List<String> title) {
    TrialPlan plan = scenario.plan();
    StringBuilder text = new StringBuilder();
    title.forEach(line -> text.append("# ").append(line).append('\n'));
    if (!title.isEmpty()) {
      WorkerHost.architecture()
          .filter(own -> own != Architecture.AMD64)
          .ifPresent(own -> text.append(RECORDED_ON).append(own.dockerName()).append('\n'));
    }
    Fingerprint.of(plan.target())
        .ifPresent(each -> line(text, "#", Fingerprint.LABEL + " " + each.text()));
    Judge judge = Judge.of(plan.target());
    boolean isStack = judge == Judge.TESTS;
    boolean stepsOnly = scenario.isWalk() && !scenario.hasTimedOperations();
    if (isStack) {
      line(text, StackLine.WORD, settings(StackLine.of(scenario)).strip());
    } else {
      targetAndWorkload(text, plan, stepsOnly);
    }
    Map<String, Object> world = new LinkedHashMap<>(plan.environment().settings());
    world.remove(Races.SWITCHES);
    if (!world.isEmpty()) {
      line(text, "world", settings(world).strip());
    }
    for (TrialOption<?> option : ScenarioOptions.all()) {
      String value = ScenarioOptions.text(option, plan);
      boolean unused =
          (stepsOnly && option.name().equals("time-limit"))
              || (isStack && StackLine.NEEDLESS.contains(option.name()));
      if (!unused && !value.equals(ScenarioOptions.standard(option, plan))) {
        line(text, ScenarioOptions.word(option), value);
      }
    }
    scenario
        .expectedFailure()
        .ifPresent(failure ->
            line(text, "expect", isStack ? StackLine.expectation(failure) : failure.expectation()));
    scenario.switches().forEach(each -> text.append(each).append('\n'));

    ServiceNames names = ServiceNames.of(plan.target());
    scenario.steps().stream()
        .map(StepText::of)
        .forEach(step -> text.append(names.toServices(step)).append('\n'));
    if (stepsOnly) {
      line(text, "#", judge.ending());
    }
    lines(scenario)
        .forEach(each ->
            text.append("at ").append(TimeText.of(each.at())).append(each.text()).append('\n'));

    return text.toString();
  }

  private static void targetAndWorkload(StringBuilder text, TrialPlan plan, boolean stepsOnly) {
    line(text, "target", word(plan.target().name()) + settings(plan.target().settings().changes()));
    if (!plan.workload().name().equals(RegisterWorkload.NAME)
        || !plan.workload().draw(0).functions().contains("cas")
        || FileLevel.changes(plan.target(), plan.workload().settings())
            .containsKey(Consistency.PROMISES.name())
        || (stepsOnly && !plan.workload().settings().changes().isEmpty())) {
      line(
          text,
          "workload",
          plan.workload().name()
              + settings(FileLevel.changes(plan.target(), plan.workload().settings())));
    }
  }

  /** Returns the processor that a text names. A title names any but amd64. */
  public static Optional<Architecture> processor(String text) {
    return text.lines()
        .filter(line -> line.startsWith(RECORDED_ON))
        .findFirst()
        .flatMap(line -> Architecture.named(line.substring(RECORDED_ON.length()).strip()));
  }

  private static void line(StringBuilder text, String word, Object value) {
    text.append(word).append(' ').append(value).append('\n');
  }

  /** The path of a target file may have blanks. */
  private static String word(String name) {
    return name.matches("[^\\s\"]+") ? name : Json.compact(name);
  }

  static String settings(Map<String, Object> settings) {
    StringBuilder text = new StringBuilder();
    settings.forEach(
        (name, value) -> text.append(' ').append(name).append('=').append(Json.compact(value)));
    return text.toString();
  }

  private static List<Line> lines(Scenario scenario) {
    List<Line> lines = new ArrayList<>();
    // A client runs its operations in the order of their lines, whatever their times.
    Map<Integer, Long> latest = new TreeMap<>();
    for (TimedOperation each : scenario.operations()) {
      long place = latest.merge(each.thread(), each.atNanos(), Math::max);
      lines.add(
          new Line(
              each.atNanos(),
              place,
              ": " + client(scenario.plan(), each) + words(each.operation())));
    }
    // An older file may end a fault just after another's line of the same time, which only its own
    // form can say.
    boolean fitsLines =
        scenario
            .inLineOrder()
            .injections()
            .equals(TimedSchedule.of(scenario.injections()).entries());
    for (TimedSchedule.Entry each : scenario.injections()) {
      if (!fitsLines) {
        String words =
            each instanceof TimedSchedule.Begin begin
                ? " begin " + begin.number() + " " + InjectionText.of(begin.injection())
                : " end " + each.number();
        lines.add(new Line(each.atNanos(), each.atNanos(), words));
      } else if (each instanceof TimedSchedule.Begin begin) {
        OptionalLong length =
            scenario.injections().stream()
                .filter(end -> end instanceof TimedSchedule.End && end.number() == begin.number())
                .mapToLong(end -> end.atNanos() - begin.atNanos())
                .findFirst();
        lines.add(
            new Line(
                each.atNanos(),
                each.atNanos(),
                ": " + InjectionText.of(begin.injection()) + StepText.length(length)));
      }
    }
    lines.sort(Comparator.comparingLong(Line::place));
    return lines;
  }

  /** Returns the nodes after which clients are named, in turn. */
  static List<String> clientNodes(TrialPlan plan) {
    return TargetAbilities.of(plan.target())
        .find(ServicesTarget.class)
        .map(ServicesTarget::servingNodes)
        .orElseGet(plan::nodeNames);
  }

  private static String client(TrialPlan plan, TimedOperation each) {
    int nodes = clientNodes(plan).size();
    String node = clientNodes(plan).get(each.thread() % nodes);
    return each.thread() < nodes ? node : node + "#" + each.thread() / nodes;
  }

  private static String words(Operation operation) {
    StringBuilder text = new StringBuilder(" ").append(operation.f());
    text.append(' ').append(operation.key() == null ? NO_KEY : operation.key());
    if (operation.value() != null || operation.f().equals("write")) {
      text.append(' ').append(Json.compact(operation.value()));
    }
    return text.toString();
  }
}
