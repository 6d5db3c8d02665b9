package dev.ordeal.harness.explain;

import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.scenario.ScenarioText;
import dev.ordeal.harness.walk.StepText;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.nemesis.TimedSchedule;
import dev.ordeal.simulator.race.Switch;
import java.util.ArrayList;
import java.util.Comparator;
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
    List<Switch> switches = whole.switches();
    for (int i = 0; i < switches.size(); i++) {
      all.add(
          new Variant(
              without(switches.get(i).toString()), whole.withSwitches(without(switches, i))));
    }
    for (int i = 0; i < whole.steps().size(); i++) {
      List<WalkStep> left = without(whole.steps(), i);
      // A walk needs at least one step.
      List<WalkStep> steps = left.isEmpty() ? List.of(new WalkStep.Wait(0)) : left;
      if (steps.equals(whole.steps())) {
        continue;
      }
      all.add(
          new Variant(
              without(StepText.of(whole.steps().get(i))),
              new Scenario(
                  whole.plan(), whole.operations(), whole.injections(), steps, whole.expected())));
    }
    all.addAll(withoutTimedLines(whole));
    for (long seed = whole.plan().seed() + 1, i = 0; i < SEEDS; seed++, i++) {
      all.add(
          new Variant("with seed " + seed, whole.with(whole.plan().change().seed(seed).plan())));
    }
    return all;
  }

  private static List<Variant> withoutTimedLines(Scenario whole) {
    List<Scenario> shorter = new ArrayList<>();
    for (int i = 0; i < whole.operations().size(); i++) {
      shorter.add(whole.with(without(whole.operations(), i), whole.injections()));
    }
    for (int fault :
        whole.injections().stream().map(TimedSchedule.Entry::number).distinct().toList()) {
      shorter.add(
          whole.with(
              whole.operations(),
              whole.injections().stream().filter(each -> each.number() != fault).toList()));
    }
    List<String> lines = timedLines(whole);
    List<Variant> all = new ArrayList<>();
    for (Scenario each : shorter) {
      List<String> missing = new ArrayList<>(lines);
      timedLines(each).forEach(missing::remove);
      all.add(new Variant(without(missing.get(0)), each));
    }
    List<String> order = lines.stream().map(Variant::without).toList();
    all.sort(Comparator.comparing(each -> order.indexOf(each.change)));
    return all;
  }

  private static List<String> timedLines(Scenario scenario) {
    return ScenarioText.of(scenario, List.of())
        .lines()
        .filter(line -> line.startsWith("at "))
        .toList();
  }

  private static String without(String line) {
    return "without '" + line + "'";
  }

  private static <T> List<T> without(List<T> all, int index) {
    List<T> left = new ArrayList<>(all);
    left.remove(index);
    return left;
  }
}
