package dev.ordeal.harness.experiment;

import dev.ordeal.harness.experiment.ConditionResult.Outcome;
import java.util.Arrays;
import java.util.List;

/** Lets a condition fail only if the faults of the schedule are what made it fail. */
final class Blame {
  private Blame() {}

  /**
   * Evaluates a condition over the repetitions that have a verdict.
   *
   * @param controlHasOtherFaults whether there is a control group that shows what happens without
   *     these faults; one that only runs another version does not
   */
  static ConditionResult judged(
      Condition condition,
      List<Repetition> repetitions,
      double confidence,
      boolean controlHasOtherFaults) {
    ConditionResult result = ConditionResult.of(condition, repetitions, confidence);
    if (result.outcome() != Outcome.FAILED) {
      return result;
    }
    List<Repetition> injected =
        repetitions.stream().filter(each -> each.unseen().isEmpty()).toList();
    if (ConditionResult.of(condition, injected, confidence).outcome() != Outcome.FAILED) {
      return result.undecided(
          "It fails only with the repetitions whose faults were not fully injected."
              + " Their reports show what was seen of each fault.");
    }
    if (controlHasOtherFaults && controlMisses(condition, injected)) {
      return result.undecided(
          "The control group misses this limit too, so the fault is not shown to be the cause."
              + " Use a quieter machine, or compare the groups with 'in: difference'.");
    }
    return result;
  }

  private static boolean controlMisses(Condition condition, List<Repetition> repetitions) {
    double[] values = ConditionResult.controlValues(condition, repetitions);
    long met = Arrays.stream(values).filter(condition::isMetBy).count();
    return values.length > 0
        && switch (condition.in()) {
          case Condition.Every _ -> met < values.length;
          case Condition.Mean _ -> !condition.isMetBy(Interval.mean(values));
          case Condition.InShare part -> met < part.share() * values.length;
          case Condition.Difference _ -> false;
        };
  }
}
