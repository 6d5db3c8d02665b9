package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.walk.WalkStep;
import java.util.List;
import java.util.Optional;

/**
 * How a job has ended.
 *
 * @param results one for each check that it has made; only the last can be other than a pass
 * @param tookEffect whether a fault was seen to take effect
 * @param run the stored run of its copy, if the job has ended that copy
 */
public record Report(
    Job job, List<RecoveryResult> results, boolean tookEffect, Optional<TrialResult> run) {
  /** Returns the report of a job with one check, whose run is not stored. */
  public static Report of(Job job, RecoveryResult result) {
    return new Report(job, List.of(result), true, Optional.empty());
  }

  public RecoveryResult result() {
    return results.get(results.size() - 1);
  }

  boolean isPass() {
    return result().outcome().isPass();
  }

  /** Returns what must pass without faults, to match all its runs of the tests. */
  WalkStep.WatchSuite control() {
    return isPass()
        ? WalkStep.WatchSuite.USUAL
        : results.stream()
            .map(RecoveryResult::control)
            .reduce(WalkStep.WatchSuite::plus)
            .orElseThrow();
  }
}
