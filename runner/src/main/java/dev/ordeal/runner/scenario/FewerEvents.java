package dev.ordeal.runner.scenario;

import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.workload.TimedOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Selects some of a scenario's events. */
final class FewerEvents {
  private FewerEvents() {}

  /** Returns the distinct families of the faults. */
  static List<String> families(Scenario scenario) {
    return scenario.injections().stream()
        .filter(TimedSchedule.Begin.class::isInstance)
        .map(each -> ((TimedSchedule.Begin) each).injection().family())
        .distinct()
        .toList();
  }

  /** Returns the distinct numbers of the faults. */
  static List<Integer> injections(Scenario scenario) {
    return scenario.injections().stream().map(TimedSchedule.Entry::number).distinct().toList();
  }

  /** Returns the distinct threads that invoke operations, sorted. */
  static List<Integer> threads(Scenario scenario) {
    return scenario.operations().stream().map(TimedOperation::thread).distinct().sorted().toList();
  }

  static Scenario withFamilies(Scenario scenario, List<String> families) {
    return withInjections(
        scenario,
        scenario.injections().stream()
            .filter(each ->
                each instanceof TimedSchedule.Begin begin
                    && families.contains(begin.injection().family()))
            .map(TimedSchedule.Entry::number)
            .toList());
  }

  static Scenario withInjections(Scenario scenario, List<Integer> numbers) {
    return filterInjections(scenario, each -> numbers.contains(each.number()));
  }

  /** Returns the scenario with a fault that lasts until the final heal. */
  static Scenario withoutEnd(Scenario scenario, int number) {
    return filterInjections(
        scenario, each -> each.number() != number || each instanceof TimedSchedule.Begin);
  }

  /** Returns the scenario with all open faults ended at a time. */
  static Scenario endedAt(Scenario scenario, long nanos) {
    List<TimedSchedule.Entry> injections = new ArrayList<>(scenario.injections());
    List<Integer> open = new ArrayList<>(injections(scenario));
    scenario.injections().stream()
        .filter(TimedSchedule.End.class::isInstance)
        .forEach(each -> open.remove(/* element */ (Integer) each.number()));
    open.forEach(number -> injections.add(new TimedSchedule.End(nanos, number)));
    return scenario.with(scenario.operations(), injections);
  }

  private static Scenario filterInjections(Scenario scenario, Predicate<TimedSchedule.Entry> kept) {
    return scenario.with(
        scenario.operations(), scenario.injections().stream().filter(kept).toList());
  }

  static Scenario withThreads(Scenario scenario, List<Integer> threads) {
    return filterOperations(scenario, each -> threads.contains(each.thread()));
  }

  /** Returns the scenario without the operations before a time. */
  static Scenario withOperationsSince(Scenario scenario, long nanos) {
    return filterOperations(scenario, each -> each.atNanos() >= nanos);
  }

  private static Scenario filterOperations(Scenario scenario, Predicate<TimedOperation> kept) {
    return scenario.with(
        scenario.operations().stream().filter(kept).toList(), scenario.injections());
  }

  /** Returns the scenario without the events after a time. */
  static Scenario until(Scenario scenario, long nanos) {
    return scenario.with(
        scenario.operations().stream().filter(each -> each.atNanos() <= nanos).toList(),
        scenario.injections().stream().filter(each -> each.atNanos() <= nanos).toList());
  }
}
