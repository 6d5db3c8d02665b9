package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.RecordedRun;
import java.util.List;

/**
 * What one copy of a stack has learned from its tests, for all copies of a search.
 *
 * @param runs three runs that have passed in a row. The last two have their calls
 * @param runNanos the length of the quickest
 */
public record Lessons(CallNames names, List<RecordedRun> runs, long runNanos, Flows flows) {
  /** Quicker tests cost little more than a flow, and their own checks see more. */
  private static final long SLOW_NANOS = 1_000_000_000L;

  /** Returns whether flows take the place of most runs of the tests. */
  public boolean sparesRuns() {
    return runNanos >= SLOW_NANOS && !flows.byStep().isEmpty();
  }
}
