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
 */
public record Lessons(
    CallNames names, List<RecordedRun> runs, long runNanos, Flows flows, boolean sparesRuns) {}
