package dev.ordeal.recovery;

import dev.ordeal.model.Next;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import java.time.Duration;

/**
 * Waits until the tests of a new stack pass twice in a row. One pass could have met only the first
 * of two replicas.
 */
public final class StartRule implements Rule {
  private final long fromNanos;
  private final Duration limit;
  private final boolean needsTwo;
  private long waitedNanos;
  private boolean hasPassed;
  private boolean lastPassed;

  /**
   * Creates the rule.
   *
   * @param needsTwo false if flows will show at less cost that each replica serves
   */
  public StartRule(long fromNanos, Duration limit, boolean needsTwo) {
    this.needsTwo = needsTwo;
    this.fromNanos = fromNanos;
    this.limit = limit;
  }

  @Override
  public Next after(Observation run) {
    if (run.isGood() && (lastPassed || !needsTwo)) {
      return new Done(RecoveryResult.of(Outcome.RECOVERED, "The tests pass."));
    }
    waitedNanos += run.waitedNanos();
    lastPassed = run.isGood();
    hasPassed |= lastPassed;
    if (lastPassed) {
      return new RunAt(run.endedNanos());
    }
    if (run.down().isEmpty() && run.beganNanos() - waitedNanos - fromNanos < limit.toNanos()) {
      return new RunAt(run.endedNanos() + Watch.pause(run.endedNanos() - fromNanos));
    }
    String words =
        hasPassed
            ? "The tests are flaky or cannot run twice, so give each run its own data. Without any fault they passed, but never twice in a row: "
            : "The tests fail without any fault: ";
    return new Done(
        RecoveryResult.of(
            Outcome.UNUSABLE_TESTS,
            (run.exits().isEmpty() ? words : "The stack does not start: ") + run.problem() + "."));
  }
}
