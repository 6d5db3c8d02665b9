package dev.ordeal.recovery;

import dev.ordeal.model.Next;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import java.time.Duration;

/** Tries a set-up command until it succeeds, since nothing tells when the stack is ready for it. */
public record SetupRule(long fromNanos, Duration limit) implements Rule {
  @Override
  public Next after(Observation run) {
    if (run.testError().isEmpty()) {
      return new Done(RecoveryResult.of(Outcome.RECOVERED, "The set-up has succeeded."));
    }
    return run.down().isEmpty() && run.dueNanos() - fromNanos < limit.toNanos()
        ? new RunAt(run.endedNanos() + Watch.pause(run.endedNanos() - fromNanos))
        : new Done(
            RecoveryResult.of(Outcome.UNUSABLE_TESTS, "The set-up fails: " + run.problem() + "."));
  }
}
