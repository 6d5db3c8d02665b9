package dev.ordeal.search.explorer;

import dev.ordeal.check.explain.Phrases;
import java.util.List;
import java.util.Optional;

/**
 * The progress of an exploration.
 *
 * @param seeds the number of trials
 * @param simulatedNanos their total simulated time
 * @param events the number of simulated events
 * @param nanos the time since the exploration began, in real time
 * @param states the number of different protocol states reached, coarsely classified
 * @param failed the number of failed trials
 * @param findings the first of each distinct failure
 * @param coverage what the trials have covered
 * @param newClassesSince the trial that differed with kept classes, if there was one
 */
public record ExplorationProgress(
    long seeds,
    long simulatedNanos,
    long events,
    long nanos,
    int states,
    long failed,
    List<Finding> findings,
    Coverage coverage,
    Optional<SeedPath> newClassesSince) {

  /** Fewer trials without a failure mean little: rare planted bugs can take over 2,000. */
  private static final int TRIALS_MIN = 2_500;

  /** Copies the findings. */
  public ExplorationProgress {
    findings = List.copyOf(findings);
  }

  /** Creates the progress of an exploration without walks. */
  public ExplorationProgress(
      long seeds,
      long simulatedNanos,
      long events,
      long nanos,
      int states,
      long failed,
      List<Finding> findings) {
    this(
        seeds,
        simulatedNanos,
        events,
        nanos,
        states,
        failed,
        findings,
        Coverage.NONE,
        Optional.empty());
  }

  /** Returns the counts for a status line. */
  public String status() {
    return seeds == 0
        ? "in the first trial"
        : "%s, %s failed".formatted(Phrases.count(seeds, "trial"), failed);
  }

  /** Returns whether there were trials, and at least half of them had a verdict. */
  public boolean isDecided() {
    return seeds > 0 && 2 * coverage.undecided() <= seeds;
  }

  /** Returns whether there were too few trials to conclude anything from finding nothing. */
  public boolean isTooShort() {
    return findings.isEmpty() && seeds < TRIALS_MIN;
  }
}
