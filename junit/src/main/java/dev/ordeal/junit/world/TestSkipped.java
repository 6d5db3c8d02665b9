package dev.ordeal.junit.world;

import dev.ordeal.check.Verdict;
import dev.ordeal.history.EventType;
import dev.ordeal.runner.SimulatedTrial;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Says that an assumption of a simulation test does not hold in its first run. */
public final class TestSkipped extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final Set<String> OF_JUNIT =
      Set.of(
          "org.opentest4j.TestAbortedException", "org.junit.internal.AssumptionViolatedException");

  private TestSkipped(String message) {
    super(message);
  }

  /** Goes by name, since a test has classes of its own. */
  static boolean isAssumption(Throwable thrown) {
    return Stream.<Class<?>>iterate(thrown.getClass(), Objects::nonNull, Class::getSuperclass)
        .map(Class::getName)
        .anyMatch(OF_JUNIT::contains);
  }

  /** Returns the assumption that ended a run, unless the run had failed before. */
  static Optional<TestSkipped> of(SimulatedTrial run) {
    return TestOutcome.completed(run.history(), TestOutcome.END).stream()
        .filter(
            end -> end.type() == EventType.INFO && run.verdict().status() != Verdict.Status.INVALID)
        .map(end -> new TestSkipped(end.error() + TestOutcome.notesInWords(run.history())))
        .findFirst();
  }
}
