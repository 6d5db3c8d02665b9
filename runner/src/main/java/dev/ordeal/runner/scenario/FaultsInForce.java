package dev.ordeal.runner.scenario;

import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;

/**
 * The faults that some steps leave behind. A trap counts as sprung once a step has let time pass,
 * so it often hits a node that was brought back after it was set.
 *
 * @param faults one step for each fault and node
 * @param traps those that have not sprung yet
 */
record FaultsInForce(List<WalkStep> faults, List<WalkStep> traps) {
  static FaultsInForce after(List<WalkStep> steps) {
    List<WalkStep> left = new ArrayList<>();
    List<WalkStep> traps = new ArrayList<>();
    for (WalkStep step : steps) {
      if (step instanceof WalkStep.Back) {
        left.removeIf(each -> isOut(each) && step.nodes().containsAll(each.nodes()));
      } else if (step instanceof WalkStep.Fast) {
        left.removeIf(each -> !isOut(each));
      } else if (step instanceof WalkStep.Inject) {
        left.add(step);
      } else if (step instanceof WalkStep.AtEvent) {
        traps.add(step);
      } else if (step.fault().isPresent() && !(step instanceof WalkStep.OfOperator)) {
        left.addAll(byNode(step));
      } else if (!(step instanceof WalkStep.Send)) {
        traps.forEach(trap -> left.addAll(byNode(trap.action())));
        traps.clear();
      }
    }
    return new FaultsInForce(left.stream().distinct().toList(), traps);
  }

  private static List<WalkStep> byNode(WalkStep fault) {
    return fault.nodes().stream().map(node -> fault.with(List.of(node))).toList();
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
        .filter(each ->
            isOut(each) ? !out().containsAll(each.nodes()) : speedsUp || !faults.contains(each))
        .forEach(steps::add);
    other.traps.stream().filter(trap -> !traps.contains(trap)).forEach(steps::add);
    List<String> coming = out().stream().filter(node -> !other.out().contains(node)).toList();
    if (!coming.isEmpty()) {
      steps.add(new WalkStep.Back(coming));
    }
    return steps;
  }
}
