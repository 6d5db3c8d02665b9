package dev.ordeal.harness.scenario;

import dev.ordeal.harness.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;

/**
 * The faults that some steps leave behind. A trap counts as sprung.
 *
 * @param faults one step for each fault and node
 */
record FaultsInForce(List<WalkStep> faults) {
  static FaultsInForce after(List<WalkStep> steps) {
    List<WalkStep> left = new ArrayList<>();
    for (WalkStep step : steps) {
      if (step instanceof WalkStep.Back) {
        left.removeIf(each -> isOut(each) && step.nodes().containsAll(each.nodes()));
      } else if (step instanceof WalkStep.Fast) {
        left.removeIf(each -> !isOut(each));
      } else if (step instanceof WalkStep.Inject) {
        left.add(step);
      } else if (step.fault().isPresent()) {
        WalkStep fault = step instanceof WalkStep.AtEvent trap ? trap.then() : step;
        fault.nodes().forEach(node -> left.add(fault.with(List.of(node))));
      }
    }
    return new FaultsInForce(left.stream().distinct().toList());
  }

  private static boolean isOut(WalkStep step) {
    return step instanceof WalkStep.Out;
  }

  /** Returns the nodes that are out. */
  List<String> out() {
    return faults.stream()
        .filter(FaultsInForce::isOut)
        .flatMap(each -> each.nodes().stream())
        .distinct()
        .toList();
  }

  boolean isSlow() {
    return faults.stream().anyMatch(each -> !isOut(each));
  }

  /** Returns the steps that lead to {@code other}: the same nodes out, and the same parts slow. */
  List<WalkStep> stepsTo(FaultsInForce other) {
    List<WalkStep> steps = new ArrayList<>();
    boolean speedsUp =
        faults.stream().anyMatch(each -> !isOut(each) && !other.faults.contains(each));
    if (speedsUp) {
      steps.add(new WalkStep.Fast());
    }
    other.faults.stream()
        .filter(
            each ->
                isOut(each) ? !out().containsAll(each.nodes()) : speedsUp || !faults.contains(each))
        .forEach(steps::add);
    List<String> coming = out().stream().filter(node -> !other.out().contains(node)).toList();
    if (!coming.isEmpty()) {
      steps.add(new WalkStep.Back(coming));
    }
    return steps;
  }
}
