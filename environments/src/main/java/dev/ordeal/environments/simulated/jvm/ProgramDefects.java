package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.simulator.Simulation;
import dev.ordeal.simulator.event.ProgramDefect;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** What has gone wrong within simulated nodes, as violations of invariants of any program. */
final class ProgramDefects {
  private ProgramDefects() {}

  /** Returns the first of each kind, in order. Those of the clients say nothing of the system. */
  static List<ObservedViolation> of(Simulation simulation, Predicate<ProgramDefect> isOfSystem) {
    Set<ProgramDefect.Kind> seen = EnumSet.noneOf(ProgramDefect.Kind.class);
    return simulation.defects().stream()
        .filter(defect ->
            (isOfSystem.test(defect) || isDeadlockOfTest(defect)) && seen.add(defect.kind()))
        .map(defect ->
            new ObservedViolation(
                violation(defect),
                defect.atNanos(),
                simulation.trace().stepsUntil(defect.atNanos())))
        .toList();
  }

  static boolean isSpin(ObservedViolation observed) {
    return observed.violation().invariant().equals(TestBed.SPIN);
  }

  private static Violation violation(ProgramDefect defect) {
    String observed = defect.sentence();
    return switch (defect.kind()) {
      case DEADLOCK -> new Violation("deadlock", "No threads wait for each other.", observed);
      case SPIN -> new Violation(TestBed.SPIN, "No thread spins without end.", observed);
      case CRASH -> new Violation("crash", "No process panics or gets a fatal signal.", observed);
      case ASSERT -> new Violation("assert", "No assert of the program fails.", observed);
    };
  }

  private static boolean isDeadlockOfTest(ProgramDefect defect) {
    return defect.kind() == ProgramDefect.Kind.DEADLOCK && defect.host().equals(TestBed.HOST);
  }
}
