package dev.ordeal.harness.confirm;

import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.scenario.Failure;
import java.util.Optional;
import java.util.Set;

/** A simulated failure that is looked for on real processes, or in other versions. */
record WantedFailure(Failure failure, Verdict verdict) {
  /**
   * The anomalies in which a confirmed write is missing. Which of them a trial shows depends on the
   * operations that happen to follow the write.
   */
  private static final Set<String> MISSED_WRITE =
      Set.of(
          "stale read",
          "stale compare-and-set",
          "lost write",
          "lost update",
          "lost element",
          "lost elements");

  /** Returns the failure of a trial; empty if it passed. */
  static Optional<WantedFailure> of(SimulatedTrial run) {
    return Failure.of(run).map(failure -> new WantedFailure(failure, run.verdict()));
  }

  /**
   * Returns whether another trial has failed in the same way. A wrong answer must be the same kind
   * of anomaly, and a write that was lost for good must not come back there.
   */
  boolean isShownBy(Failure other, Verdict itsVerdict) {
    if (!failure.isWrongAnswer()) {
      return other.isLike(failure);
    }
    return other.isWrongAnswer()
        && anomaly(verdict).equals(anomaly(itsVerdict))
        && (!failure.isLoss() || other.isLoss());
  }

  private static Optional<String> anomaly(Verdict verdict) {
    return Optional.ofNullable(
            verdict instanceof Verdict.Invalid invalid ? invalid.anomaly() : null)
        .map(Anomaly::kind)
        .map(kind -> MISSED_WRITE.contains(kind) ? "missed write" : kind);
  }
}
