package dev.ordeal.harness.assertj;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.history.History;

/**
 * Entry points for assertions about trials, verdicts and histories. They can be imported statically
 * together with AssertJ's own {@code assertThat}.
 */
public final class OrdealAssertions {
  private OrdealAssertions() {}

  /**
   * Begins an assertion about a trial; its failure messages contain the command that repeats the
   * trial.
   */
  public static TrialResultAssert assertThat(TrialResult actual) {
    return new TrialResultAssert(actual);
  }

  /** Begins an assertion about a verdict. */
  public static VerdictAssert assertThat(Verdict actual) {
    return new VerdictAssert(actual);
  }

  /** Begins an assertion about a history. */
  public static HistoryAssert assertThat(History actual) {
    return new HistoryAssert(actual);
  }
}
