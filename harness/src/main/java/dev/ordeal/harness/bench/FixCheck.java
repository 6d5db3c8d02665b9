package dev.ordeal.harness.bench;

import dev.ordeal.harness.TrialException;

/**
 * Decides whether a version fixes the failure of a scenario. A scenario may fail with only some
 * seeds, so a few passes on the fixed version prove nothing. This is a sign test: if both versions
 * fail equally often, it errs less than once in 2^7 times.
 */
final class FixCheck {
  private static final int FAILURES = 7;

  /** A scenario that needs a certain leader of five still fails within so many seeds. */
  private static final int MOST_PASSES_IN_A_ROW = 20;

  /** The outcome of one run. */
  enum Outcome {
    VALID,
    /** The failure in question. */
    SAME_FAILURE,
    OTHER_FAILURE,
    /** For example because the event of a trap never came. */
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
    // The scenario's own seed was chosen because it fails, so it is no evidence.
    int seeds = 0;
    int lastFailed = 0;
    for (int failures = 0; failures < FAILURES; ) {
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
