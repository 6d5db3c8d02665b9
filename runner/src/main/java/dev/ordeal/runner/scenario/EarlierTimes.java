package dev.ordeal.runner.scenario;

import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.workload.TimedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/** Changes the times of a scenario's events. */
final class EarlierTimes {
  private EarlierTimes() {}

  /** Returns the distinct times of all events in order. */
  static List<Long> times(Scenario scenario) {
    NavigableSet<Long> times = new TreeSet<>();
    scenario.operations().forEach(each -> times.add(each.atNanos()));
    scenario.injections().forEach(each -> times.add(each.atNanos()));
    return List.copyOf(times);
  }

  /** Returns the scenario with all events since {@code from} moved to an earlier time. */
  static Scenario earlier(Scenario scenario, long from, long by) {
    return moved(scenario, at -> at < from ? at : at - by);
  }

  /**
   * Returns the scenario without its first part. Faults in force at the new start begin with it;
   * all other events keep their distance.
   */
  static Scenario startingAt(Scenario scenario, long nanos) {
    Set<Integer> ended = new HashSet<>();
    for (TimedSchedule.Entry each : scenario.injections()) {
      if (each instanceof TimedSchedule.End && each.atNanos() <= nanos) {
        ended.add(each.number());
      }
    }
    Scenario left =
        FewerEvents.withOperationsSince(
            FewerEvents.withInjections(
                scenario,
                FewerEvents.injections(scenario).stream()
                    .filter(each -> !ended.contains(each))
                    .toList()),
            nanos);
    Duration limit = Duration.ofNanos(Math.max(1, scenario.plan().timeLimit().toNanos() - nanos));
    return moved(left, at -> Math.max(0, at - nanos))
        .with(scenario.plan().change().timeLimit(limit).plan());
  }

  /** Returns the scenario with all times rounded to multiples of the grain, in nanoseconds. */
  static Scenario rounded(Scenario scenario, long grain) {
    return moved(scenario, at -> (at + grain / 2) / grain * grain);
  }

  static Scenario moved(Scenario scenario, LongUnaryOperator time) {
    List<TimedOperation> operations = new ArrayList<>();
    for (TimedOperation each : scenario.operations()) {
      long at = time.applyAsLong(each.atNanos());
      operations.add(new TimedOperation(at, each.thread(), each.operation()));
    }
    List<TimedSchedule.Entry> injections = new ArrayList<>();
    for (TimedSchedule.Entry each : scenario.injections()) {
      injections.add(at(each, time.applyAsLong(each.atNanos())));
    }
    return scenario.with(operations, injections);
  }

  private static TimedSchedule.Entry at(TimedSchedule.Entry each, long at) {
    return each instanceof TimedSchedule.Begin begin
        ? new TimedSchedule.Begin(at, each.number(), begin.injection())
        : new TimedSchedule.End(at, each.number());
  }
}
