package dev.ordeal.harness.confirm;

import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;

/** Fits the steps of a scenario of test commands to containers, which then take them one by one. */
final class RealCommandSteps {
  /** A real program starts more slowly than a simulated one, and nothing tells when it serves. */
  private static final WalkStep START = new WalkStep.Wait(3_000_000_000L);

  private RealCommandSteps() {}

  /**
   * Returns the steps with a kill for each power failure. A fault at an event follows the next
   * step.
   *
   * @param hurries whether a node that comes back gets no more time than in the simulation
   */
  static List<WalkStep> of(List<WalkStep> simulated, boolean hurries) {
    List<WalkStep> steps = new ArrayList<>();
    List<WalkStep> delayed = new ArrayList<>();
    for (WalkStep step : simulated) {
      if (step instanceof WalkStep.AtEvent trap) {
        delayed.add(withoutPower(trap.then()));
        continue;
      }
      steps.add(withoutPower(step));
      if (step instanceof WalkStep.Back && !hurries) {
        steps.add(START);
      }
      steps.addAll(delayed);
      delayed.clear();
    }
    steps.addAll(delayed);
    return steps;
  }

  /** Says which steps the containers cannot take as they are. */
  static List<String> differences(List<WalkStep> simulated) {
    return simulated.stream()
        .filter(step -> !withoutPower(step).equals(step) || step instanceof WalkStep.AtEvent)
        .map(step ->
            "'%s' became '%s'"
                .formatted(StepText.of(step), StepText.of(withoutPower(step.action()))))
        .toList();
  }

  private static WalkStep withoutPower(WalkStep step) {
    return step instanceof WalkStep.Out out && out.way() == WalkStep.Way.POWER
        ? new WalkStep.Out(WalkStep.Way.KILL, out.nodes())
        : step;
  }
}
