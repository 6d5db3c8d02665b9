package dev.ordeal.runner.scenario;

import dev.ordeal.history.Call;
import dev.ordeal.runner.Course;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.SizedValue;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Setting;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Simplifies what a walk writes, if it has deletions or values of many sizes. */
final class SimplerData {
  private SimplerData() {}

  /** Returns the settings by which a scenario asks for them. */
  static List<Setting<?>> used(Scenario scenario) {
    WorkloadPlan workload = scenario.plan().workload();
    return Stream.<Setting<?>>of(RegisterWorkload.DELETES, RegisterWorkload.VALUE_BYTES)
        .filter(each ->
            workload instanceof RegisterWorkload
                && !scenario.hasTimedOperations()
                && workload.settings().changes().containsKey(each.name()))
        .toList();
  }

  /**
   * Lets each write step name the change that it made in a run. Otherwise, dropping one would shift
   * the changes of all later ones.
   */
  static List<WalkStep> named(List<WalkStep> steps, SimulatedTrial run) {
    List<Course.Taken> taken = run.course().steps();
    List<Call> changes =
        run.history().calls().stream()
            .filter(
                call -> call.outcome() == Call.Outcome.OK && !call.operation().f().equals("read"))
            .toList();
    List<WalkStep> named = new ArrayList<>();
    int next = 0;
    for (WalkStep step : steps) {
      // A trap that never sprang is not among the steps that were taken.
      if (next == taken.size()
          || (step instanceof WalkStep.AtEvent
              && !taken.get(next).line().equals(StepText.of(step)))) {
        named.add(step);
        continue;
      }
      long from = taken.get(next++).atNanos();
      long to = next < taken.size() ? taken.get(next).atNanos() : Long.MAX_VALUE;
      boolean writes =
          step instanceof WalkStep.Write || (step instanceof WalkStep.Send send && send.writes());
      named.add(
          changes.stream()
              .filter(call ->
                  writes && call.callTime() >= from && call.callTime() < Math.max(to, from + 1))
              .findFirst()
              .<WalkStep>map(call -> new WalkStep.Change(step.nodes(), call.operation()))
              .orElse(step));
    }
    return named;
  }

  /**
   * Returns the scenario without one of those settings, and without what its steps need that for.
   */
  static Scenario without(Scenario scenario, Setting<?> setting) {
    WorkloadPlan workload = scenario.plan().workload();
    WorkloadPlan plain =
        workload.with(
            workload
                .settings()
                .with(Map.<String, Object>of(setting.name(), setting.standard()))
                .with(
                    RegisterWorkload.OVERWRITES,
                    overwrites(scenario) || setting.equals(RegisterWorkload.DELETES)));
    Stream<WalkStep> steps =
        setting.equals(RegisterWorkload.DELETES)
            ? scenario.steps().stream()
                .filter(step ->
                    !(step instanceof WalkStep.Change change && change.operation().value() == null))
            : scenario.steps().stream().map(step -> withNumber(step).orElse(step));
    return scenario.with(scenario.plan().change().workload(plain).plan()).withSteps(steps.toList());
  }

  /** Returns the step with a plain number, if it writes a text. */
  static Optional<WalkStep> withNumber(WalkStep step) {
    if (step instanceof WalkStep.Change change
        && change.operation().value() instanceof String text) {
      long number = SizedValue.named(text).map(SizedValue::number).orElse(0L);
      return Optional.of(new WalkStep.Change(step.nodes(), change.operation().withValue(number)));
    }
    return Optional.empty();
  }

  /** Replaces each fault of a disk by the kill that ends it, which may be all that matters. */
  static List<WalkStep> withKills(List<WalkStep> steps) {
    List<WalkStep> simpler = new ArrayList<>();
    List<WalkStep> kills = new ArrayList<>();
    for (WalkStep step : steps) {
      if (step.action() instanceof WalkStep.Out out && out.way().isOfDisk()) {
        kills.add(new WalkStep.Out(WalkStep.Way.KILL, out.nodes()));
        continue;
      }
      if (step instanceof WalkStep.Back) {
        simpler.addAll(kills);
        kills.clear();
      }
      simpler.add(step);
    }
    simpler.addAll(kills);
    return simpler;
  }

  private static boolean overwrites(Scenario scenario) {
    return !(scenario.plan().workload() instanceof RegisterWorkload workload)
        || workload.settings().get(RegisterWorkload.OVERWRITES);
  }

  /**
   * Drops the writes that a dropped deletion has turned into overwrites, if the workload has none.
   */
  static Scenario withinWorkload(Scenario scenario) {
    if (overwrites(scenario)) {
      return scenario;
    }
    Set<String> filled = new HashSet<>();
    List<WalkStep> steps = new ArrayList<>();
    for (WalkStep step : scenario.steps()) {
      if (!(step instanceof WalkStep.Change change)
          || (change.operation().value() == null
              ? filled.remove(change.operation().key())
              : filled.add(change.operation().key()))) {
        steps.add(step);
      }
    }
    return scenario.withSteps(steps);
  }
}
