package dev.ordeal.harness.runner;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.nemesis.AimedFault;
import dev.ordeal.nemesis.Fault;
import java.util.List;
import java.util.Optional;

/** Refuses plans that do not fit the roles and nodes of their target. */
final class Aims {

  private Aims() {}

  static Optional<String> refusal(TrialPlan plan) {
    List<String> nodes = plan.nodeNames();
    for (Fault fault : plan.nemesis().faults()) {
      if (fault instanceof AimedFault aimed && !nodes.containsAll(aimed.nodes())) {
        return Optional.of(
            "the fault '%s' aims at %s, but the nodes are %s"
                .formatted(
                    fault.family(), String.join(" ", aimed.nodes()), String.join(" ", nodes)));
      }
    }
    if (!(plan.target() instanceof RoleTarget)) {
      return Optional.empty();
    }
    if (plan.nodes() != nodes.size()) {
      return Optional.of(
          "the roles of target %s have %s nodes, not %s: leave out --nodes"
              .formatted(plan.target().name(), nodes.size(), plan.nodes()));
    }
    return Optional.empty();
  }
}
