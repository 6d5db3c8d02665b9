package dev.ordeal.runner.scenario;

import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes lists of steps shorter or simpler. */
final class FewerSteps {
  private FewerSteps() {}

  /** Replaces a range of steps with the few steps that leave the same faults in force. */
  static List<WalkStep> skipping(List<WalkStep> steps, int from, int to) {
    return spliced(steps.subList(0, from), steps, to);
  }

  /**
   * Returns a beginning as it is, and then the steps of a walk from an index on, with their faults
   * in force.
   */
  static List<WalkStep> spliced(List<WalkStep> beginning, List<WalkStep> walk, int index) {
    List<WalkStep> rest =
        new ArrayList<>(
            FaultsInForce.after(beginning).stepsTo(FaultsInForce.after(walk.subList(0, index))));
    List<String> lacking = upgraded(walk.subList(0, index));
    lacking.removeAll(upgraded(beginning));
    if (!lacking.isEmpty()) {
      rest.add(0, new WalkStep.Operate(WalkStep.Procedure.UPGRADE, lacking));
    }
    rest.addAll(walk.subList(index, walk.size()));
    return Stream.concat(beginning.stream(), tidy(beginning, rest).stream()).toList();
  }

  private static List<String> upgraded(List<WalkStep> steps) {
    List<String> nodes = new ArrayList<>();
    for (WalkStep step : steps) {
      if (step instanceof WalkStep.Operate operate && operate.changesVersion()) {
        nodes.removeAll(step.nodes());
        nodes.addAll(operate.procedure() == WalkStep.Procedure.UPGRADE ? step.nodes() : List.of());
      }
    }
    return nodes;
  }

  /**
   * Keeps one write, or else one read, of each run of them but the last. It still waits for the
   * cluster.
   */
  static List<WalkStep> withFewerOperations(List<WalkStep> steps) {
    List<WalkStep> fewer = new ArrayList<>();
    List<WalkStep> run = new ArrayList<>();
    for (WalkStep step : steps) {
      if (step instanceof WalkStep.Write
          || step instanceof WalkStep.Change
          || step instanceof WalkStep.Read) {
        run.add(step);
      } else {
        run.stream()
            .min(Comparator.comparing(WalkStep.Read.class::isInstance))
            .ifPresent(fewer::add);
        run.clear();
        fewer.add(step);
      }
    }
    fewer.addAll(run);
    return fewer;
  }

  /** Drops the steps that do nothing, and joins neighbours that do the same. */
  static List<WalkStep> tidy(List<WalkStep> steps) {
    return tidy(List.of(), steps);
  }

  private static List<WalkStep> tidy(List<WalkStep> earlier, List<WalkStep> steps) {
    List<WalkStep> tidy = new ArrayList<>();
    for (WalkStep each : steps) {
      FaultsInForce before =
          FaultsInForce.after(Stream.concat(earlier.stream(), tidy.stream()).toList());
      WalkStep step = each;
      if (each instanceof WalkStep.Back) {
        step = each.with(each.nodes().stream().filter(before.out()::contains).toList());
      }
      if (step instanceof WalkStep.Back
          ? step.nodes().isEmpty()
          : step instanceof WalkStep.Fast && !before.isSlow()) {
        continue;
      }
      Optional<WalkStep> both =
          tidy.isEmpty() ? Optional.empty() : joined(tidy.get(tidy.size() - 1), step);
      if (both.isPresent()) {
        tidy.remove(tidy.size() - 1);
      }
      tidy.add(both.orElse(step));
    }
    return tidy;
  }

  private static Optional<WalkStep> joined(WalkStep first, WalkStep second) {
    if (first instanceof WalkStep.Wait one && second instanceof WalkStep.Wait other) {
      return Optional.of(new WalkStep.Wait(one.nanos() + other.nanos()));
    }
    boolean toEach =
        first instanceof WalkStep.Out
            || first instanceof WalkStep.Back
            || first instanceof WalkStep.Read;
    if (!toEach || !first.with(second.nodes()).equals(second)) {
      return Optional.empty();
    }
    return Optional.of(
        first.with(
            Stream.concat(first.nodes().stream(), second.nodes().stream()).distinct().toList()));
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
        if (step instanceof WalkStep.Write || step instanceof WalkStep.Change) {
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
    if (step instanceof WalkStep.Load load) {
      simpler.add(new WalkStep.Write(load.nodes()));
      if (load.count() >= 20) {
        simpler.add(new WalkStep.Load(load.nodes(), load.count() / 10));
      }
    }
    SimplerData.withNumber(step).ifPresent(simpler::add);
    if (step instanceof WalkStep.Run run && !run.waits()) {
      simpler.add(new WalkStep.Run(run.command(), true));
    }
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
