package dev.ordeal.harness.scenario;

import dev.ordeal.harness.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;

/** Makes lists of steps shorter or simpler. */
final class FewerSteps {
  private FewerSteps() {}

  /** Returns only those faults that are still in force after these steps. */
  static List<WalkStep> inForce(List<WalkStep> steps) {
    List<WalkStep> left = new ArrayList<>();
    for (WalkStep step : steps) {
      if (step instanceof WalkStep.Back) {
        left.replaceAll(each -> each instanceof WalkStep.Out ? without(each, step.nodes()) : each);
      } else if (step instanceof WalkStep.Fast) {
        left.removeIf(WalkStep.Slow.class::isInstance);
      } else if (step instanceof WalkStep.AtEvent trap) {
        left.add(trap.then());
      } else if (step.fault().isPresent()) {
        left.add(step);
      }
    }
    left.removeIf(step -> step.nodes().isEmpty());
    return left;
  }

  /** Leaves a node out of one step, and out of the step that brings it back. */
  static List<WalkStep> withoutVictim(List<WalkStep> steps, int index, String node) {
    List<WalkStep> fewer = new ArrayList<>(steps);
    WalkStep step = steps.get(index);
    if (step instanceof WalkStep.Out || step instanceof WalkStep.AtEvent) {
      for (int i = index + 1; i < steps.size(); i++) {
        if (steps.get(i) instanceof WalkStep.Back && steps.get(i).nodes().contains(node)) {
          replace(fewer, i, without(steps.get(i), List.of(node)));
          break;
        }
      }
    }
    replace(fewer, index, without(step, List.of(node)));
    return fewer;
  }

  private static void replace(List<WalkStep> steps, int index, WalkStep step) {
    if (step.nodes().isEmpty()) {
      steps.remove(index);
    } else {
      steps.set(index, step);
    }
  }

  private static WalkStep without(WalkStep step, List<String> nodes) {
    return step.with(step.nodes().stream().filter(node -> !nodes.contains(node)).toList());
  }

  /** Returns what the steps do to some nodes, which get other names in the same order. */
  static List<WalkStep> on(List<WalkStep> steps, List<String> left, List<String> names) {
    List<WalkStep> renamed = new ArrayList<>();
    for (WalkStep step : steps) {
      List<String> nodes =
          step.nodes().stream().filter(left::contains).map(left::indexOf).map(names::get).toList();
      if (step.nodes().isEmpty()) {
        renamed.add(step);
      } else if (nodes.isEmpty()) {
        if (step instanceof WalkStep.Write) {
          renamed.add(step.with(names));
        }
      } else if (!(step instanceof WalkStep.AtEvent trap)) {
        renamed.add(step.with(nodes));
      } else if (left.contains(trap.node())) {
        String node = names.get(left.indexOf(trap.node()));
        renamed.add(new WalkStep.AtEvent(node, trap.kind(), trap.count(), trap.then().with(nodes)));
      }
    }
    return renamed;
  }

  /** Returns steps that ask less of the world, and so are easier to repeat on real processes. */
  static List<WalkStep> simpler(WalkStep step) {
    if (step instanceof WalkStep.Out out && out.way() == WalkStep.Way.POWER) {
      return List.of(new WalkStep.Out(WalkStep.Way.KILL, out.nodes()));
    }
    List<WalkStep> simpler = new ArrayList<>();
    if (step instanceof WalkStep.AtEvent trap) {
      simpler.add(trap.then());
      for (WalkStep then : simpler(trap.then())) {
        simpler.add(
            new WalkStep.AtEvent(trap.node(), trap.kind(), trap.count(), (WalkStep.Out) then));
      }
    }
    return simpler;
  }
}
