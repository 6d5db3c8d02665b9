package dev.ordeal.recovery.table;

import dev.ordeal.harness.TrialResult;
import dev.ordeal.recovery.Patience;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

  Outcome outcome() {
    return result().outcome();
  }

  boolean isPass() {
    return outcome().isPass();
  }

  /** Returns whether the user's command has had no effect, so that nothing was tried. */
  boolean isInVain() {
    return result().otherCause() == OtherCause.NO_EFFECT;
  }

  /** Returns whether errors have come and gone, as they do with flaky tests. */
  boolean isUnsteady() {
    return result().otherCause() == OtherCause.FLAKY_TESTS;
  }

  /** Returns whether it shows a failure by itself, and has not just waited too briefly. */
  public boolean provesFailure() {
    return outcome().isFailure()
        && job.patience() != Patience.FIRST_LOOK
        && !(job.patience() == Patience.BRIEF && outcome() == Outcome.BROKEN);
  }

  /** Returns its failure, or else its first warning. */
  Optional<Diagnosis> finding() {
    return Stream.concat(
            result().details().diagnoses().stream(), result().details().warnings().stream())
        .findFirst();
  }
}
