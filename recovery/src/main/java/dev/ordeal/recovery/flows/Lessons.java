package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.RecordedRun;
import java.util.List;

/**
 * What one copy of a stack has learned from its tests, for all copies of a search.
 *
 * @param runs three runs that have passed in a row. The last two have their calls
 * @param runNanos the length of the quickest
 * @param sparesRuns whether flows take the place of most runs of the tests
 * @param spoilsTests whether the tests fail on a copy once flows have written to it
 */
public record Lessons(
    CallNames names,
    List<RecordedRun> runs,
    long runNanos,
    Flows flows,
    boolean sparesRuns,
    boolean spoilsTests) {
  /** Tells the user what follows if the flows spoil the tests. */
  public static final String OF_SPOILED_TESTS =
      "the tests fail once other users have written, as tests do that count all records. So flows alone judge the trials in which Ordeal writes";

  /** Returns them as flows after which the tests no longer pass. */
  public Lessons spoilingTests() {
    return new Lessons(
        names, runs, runNanos, flows, /* sparesRuns= */ false, /* spoilsTests= */ true);
  }
}
