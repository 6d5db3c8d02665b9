package dev.ordeal.search.explain;

import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.runner.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/**
 * A scenario with one change.
 *
 * @param change the change in words, such as {@code without 'kill n1'}
 */
record Variant(String change, Scenario scenario) {
  private static final int SEEDS = 2;

  /** Returns the scenario without each of its lines, in their order, and with other seeds. */
  static List<Variant> of(Scenario whole) {
    List<Variant> all = new ArrayList<>();
    for (Scenario.Shorter shorter : whole.withoutEachLine()) {
      all.add(
          new Variant(
              "without '"
                  + ServicesTarget.namesOf(whole.plan().target()).in(shorter.removed())
                  + "'",
              shorter.rest()));
    }
    for (long seed = whole.plan().seed() + 1, i = 0; i < SEEDS; seed++, i++) {
      all.add(
          new Variant("with seed " + seed, whole.with(whole.plan().change().seed(seed).plan())));
    }
    return all;
  }
}
