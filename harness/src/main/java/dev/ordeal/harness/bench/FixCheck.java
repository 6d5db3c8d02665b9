package dev.ordeal.harness.bench;

import dev.ordeal.harness.TrialException;
import dev.ordeal.search.Recheck;

/**
 * Decides whether a version fixes the failure of a scenario. A scenario may fail with only some
 * seeds, so a few passes on the fixed version prove nothing. This is a sign test: if both versions
 * fail equally often, it wrongly reports a fix in fewer than 1 of 128 cases.
 */
final class FixCheck {

  /**
   * Gives up after this many passes in a row. A bug that needs one particular leader of five rarely
   * passes that often.
   */
  private static final int MOST_PASSES_IN_A_ROW = 20;

  /** The outcome of one run. */
  enum Outcome {
    VALID,
    /** The failure that is being checked. */
    SAME_FAILURE,
    OTHER_FAILURE,
    /** No verdict, for example because a trap's event never occurred. */
    UNKNOWN;

    boolean isFailure() {
      return this == SAME_FAILURE || this == OTHER_FAILURE;
    }
  }

  /** Runs the scenario on one version. */
  @FunctionalInterface
  interface Version {
    /** Runs it with its own seed plus {@code offset}. */
    Outcome run(int offset) throws TrialException;
  }

  private FixCheck() {}

  static boolean isFixed(Version broken, Version fixed) throws TrialException {
    if (fixed.run(0).isFailure()) {
      return false;
    }
    // Start at offset 1: shrinking picked the original seed for failing, so it would bias the test.
    int seeds = 0;
    int lastFailed = 0;
    for (int failures = 0; failures < Recheck.FAILURES; ) {
      if (seeds - lastFailed == MOST_PASSES_IN_A_ROW) {
        return false;
      }
      if (broken.run(++seeds) == Outcome.SAME_FAILURE) {
        failures++;
        lastFailed = seeds;
      }
    }
    boolean passed = false;
    for (int offset = 1; offset <= seeds; offset++) {
      Outcome outcome = fixed.run(offset);
      if (outcome.isFailure()) {
        return false;
      }
      passed |= outcome == Outcome.VALID;
    }
    return passed;
  }
}
