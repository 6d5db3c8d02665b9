package dev.ordeal.harness.runner;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.LinkFault;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.nemesis.PartitionFault;
import java.util.Optional;
import java.util.Set;

/** A single node has no links, so faults of links would do nothing there. */
final class SingleNode {
  /** The nemeses that mean whatever can go wrong: all, walk, and the default. */
  private static final Set<String> GENERAL = Set.of("all", "walk", "partition,kill,pause");

  private SingleNode() {}

  /** Returns the nemesis of a plan; for a single node, a general one loses the faults of links. */
  static NemesisPlan nemesis(TrialPlan plan) {
    NemesisPlan nemesis = plan.nemesis();
    return plan.nodeNames().size() > 1 || !GENERAL.contains(nemesis.text())
        ? nemesis
        : NemesisPlan.random(
            nemesis.text(), nemesis.faults().stream().filter(each -> !isOfLinks(each)).toList());
  }

  /** Returns why a fault that was asked for by name is impossible. */
  static Optional<String> refusal(TrialPlan plan) {
    return nemesis(plan).faults().stream()
        .filter(fault -> plan.nodeNames().size() == 1 && isOfLinks(fault))
        .findFirst()
        .map(
            fault ->
                "the fault '%s' needs links between nodes, and there is one node: use more nodes, or"
                        .formatted(fault.family())
                    + " faults such as kill and pause");
  }

  private static boolean isOfLinks(Fault fault) {
    return fault instanceof PartitionFault || fault instanceof LinkFault;
  }
}
