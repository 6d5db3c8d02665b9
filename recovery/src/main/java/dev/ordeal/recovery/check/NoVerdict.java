package dev.ordeal.recovery.check;

import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;

/** Ends a check whose tests can judge nothing. */
final class NoVerdict extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient RecoveryResult result;

  NoVerdict(RecoveryResult result) {
    super(result.words(), null, false, false);
    this.result = result;
  }

  static NoVerdict ofUnusableTests(String why) {
    return new NoVerdict(RecoveryResult.of(Outcome.UNUSABLE_TESTS, why));
  }

  RecoveryResult result() {
    return result;
  }
}
