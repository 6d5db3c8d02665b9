package dev.ordeal.runner;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.LinkFault;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.nemesis.PartitionFault;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A single node has no links, so faults of links would do nothing there. */
final class SingleNode {
  /** The nemeses that mean whatever can go wrong: all, walk, and the default. */
  private static final Set<String> GENERAL = Set.of("all", "walk", "partition,kill,pause");

  private SingleNode() {}

  /** Returns the nemesis of a plan; a single node's draws from the other faults, if it has any. */
  static NemesisPlan nemesis(TrialPlan plan) {
    NemesisPlan nemesis = plan.nemesis();
    if (plan.nodeNames().size() > 1 || !nemesis.timetable().isEmpty()) {
      return nemesis;
    }
    List<Fault> others = nemesis.faults().stream().filter(each -> !isOfLinks(each)).toList();
    return others.isEmpty() ? nemesis : NemesisPlan.random(nemesis.text(), others);
  }

  /** Returns a note on the faults that were asked for by name, and are left out. */
  static Optional<String> remark(TrialPlan plan) {
    String left =
        plan.nemesis().faults().stream()
            .filter(SingleNode::isOfLinks)
            .map(Fault::family)
            .distinct()
            .collect(Collectors.joining(", "));
    return plan.nodeNames().size() > 1 || left.isEmpty() || GENERAL.contains(plan.nemesis().text())
        ? Optional.empty()
        : Optional.of("there is one node, so these faults of links were left out: " + left);
  }

  /** Returns why a fault that was asked for by name is impossible. */
  static Optional<String> refusal(TrialPlan plan) {
    return nemesis(plan).faults().stream()
        .filter(fault -> plan.nodeNames().size() == 1 && isOfLinks(fault))
        .findFirst()
        .map(fault ->
            "the fault '%s' needs links between nodes, and there is one node: use more nodes, or"
                    .formatted(fault.family())
                + " faults such as kill and pause");
  }

  private static boolean isOfLinks(Fault fault) {
    return fault instanceof PartitionFault || fault instanceof LinkFault;
  }
}
