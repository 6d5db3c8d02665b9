package dev.ordeal.runner.scenario;

import dev.ordeal.runner.TrialScript;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The parts of a {@link Scenario} that depend on whether it lists times or steps. */
interface ScenarioForm {
  TrialScript script();

  /** Returns the scenario with other names for the plan's nodes; unchanged if it cannot move. */
  Scenario renamed(List<String> names);

  Scenario retimed(SplittableRandom random);

  /** Returns the scenario without each of its lines but the switches, in their order. */
  List<Scenario.Shorter> withoutEachLine();

  /** Returns the scenario without the faults, events and nodes that are not among the needs. */
  Scenario restricted(ScenarioNeeds needs);

  /** Proposes simpler scenarios to a shrinker. */
  void shrink(Shrinker shrinker, CandidateRunner runner);

  /** Changes a length by up to a quarter, in whole milliseconds. */
  static long varied(long nanos, SplittableRandom random) {
    long most = nanos / 4_000_000;
    return nanos + 1_000_000 * random.nextLong(-most, most + 1);
  }

  static <T> List<T> without(List<T> all, int index) {
    List<T> left = new ArrayList<>(all);
    left.remove(index);
    return left;
  }
}
