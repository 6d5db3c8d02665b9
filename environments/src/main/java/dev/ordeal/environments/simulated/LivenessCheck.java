package dev.ordeal.environments.simulated;

import dev.ordeal.harness.target.SimulatedTarget;
import dev.ordeal.harness.target.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks liveness after faults have ended: healed nodes must run, and the target's own liveness
 * invariants must hold among them, whatever happened to the other nodes.
 *
 * @param healed the nodes that must have recovered
 */
record LivenessCheck(
    List<String> healed, SimulatedTarget target, Map<String, SimMachine> machines) {
  private static final String INVARIANT = "A01";
  private static final String SENTENCE = "a healed node runs, and its clients are answered";

  /** Returns the violations that remain at this moment. */
  List<Violation> violations() {
    List<Violation> violations = new ArrayList<>();
    for (String node : healed) {
      SimMachine machine = machines.get(node);
      if (!machine.runs()) {
        violations.add(
            violation(
                node
                    + (machine.lives()
                        ? " is still paused"
                        : " does not run: " + machine.lastWords())));
      }
    }
    violations.addAll(target.settled(healed));
    return violations;
  }

  /** Returns a violation if clients were not answered. */
  static Optional<Violation> ofUnanswered(List<String> unanswered) {
    return unanswered.isEmpty()
        ? Optional.empty()
        : Optional.of(violation("no answer to " + String.join(", ", unanswered)));
  }

  private static Violation violation(String words) {
    return new Violation(INVARIANT, SENTENCE, words);
  }
}
