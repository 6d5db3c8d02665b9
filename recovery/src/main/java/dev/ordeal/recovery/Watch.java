package dev.ordeal.recovery;

import dev.ordeal.runner.cells.RecoveryResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Follows the runs after a fault or a restart, until they keep passing or the time is up. */
final class Watch {
  static final long SECOND = 1_000_000_000L;

  /** A stack that fails a third of its runs passes ten in a row in under 2 % of its tries. */
  private static final int QUICK_RUNS = 10;

  /** With the first pass, these meet a stack that fails every fourth run, however long each is. */
  private static final int SLOW_RUNS = 3;

  /** A stack whose errors return gets many tries, so each must be longer. */
  private static final double STRICTER = 2.5;

  /** Fewer errors than this may be chance, whenever they come. */
  private static final int LEAST_ERRORS = 3;

  private static final long LONGEST_PAUSE = 10 * SECOND;

  private final long runNanos;
  private final long patienceNanos;
  private final boolean isStrict;
  private final List<Observation> runs = new ArrayList<>();

  /** How many of the last runs were all good, or all bad. */
  private int streak;

  private int relapses;

  /** Creates a watch; a strict one expects errors that return. */
  Watch(Baseline baseline, long patienceNanos, boolean isStrict) {
    this.runNanos = baseline.runNanos();
    this.patienceNanos = patienceNanos;
    this.isStrict = isStrict;
  }

  /** Returns how many runs must follow the first pass. */
  static int usualRuns(long runNanos) {
    return (int)
        Math.max(
            SLOW_RUNS, Math.min(QUICK_RUNS, RecoveryResult.WATCH_NANOS / Math.max(1, runNanos)));
  }

  /** Returns the pause after a failed run, when runs have failed for this long. */
  static long pause(long failingNanos) {
    return Math.min(LONGEST_PAUSE, Math.max(SECOND, failingNanos / 4));
  }

  void add(Observation run) {
    boolean changes = !runs.isEmpty() && last().isGood() != run.isGood();
    streak = changes ? 1 : streak + 1;
    relapses += changes && !run.isGood() ? 1 : 0;
    runs.add(run);
  }

  private int furtherRuns() {
    return (int) Math.ceil(usualRuns(runNanos) * (isStrict || relapses > 0 ? STRICTER : 1));
  }

  boolean hasRecovered() {
    return last().isGood() && streak > furtherRuns();
  }

  /** Returns whether the last runs have passed, too many for chance. */
  boolean seemsRecovered() {
    return streak >= LEAST_ERRORS && last().isGood();
  }

  boolean hasFailed() {
    boolean isLate = last().beganNanos() >= deadlineNanos();
    // Waiting does not start a service that has no restart policy.
    return !last().isGood()
        && (isLate || !last().down().isEmpty())
        && (streak >= LEAST_ERRORS || keepsReturning());
  }

  long deadlineNanos() {
    return runs.get(0).beganNanos() + patienceNanos;
  }

  boolean keepsReturning() {
    return relapses >= LEAST_ERRORS;
  }

  long nextRunNanos() {
    return last().isGood()
        ? recoveredAtNanos() + streak * RecoveryResult.WATCH_NANOS / furtherRuns()
        : last().endedNanos() + pause(last().endedNanos() - firstOfStreak().beganNanos());
  }

  /** A run that passes may have waited for the stack, so its delay counts. */
  long recoveredAtNanos() {
    return Math.max(firstOfStreak().beganNanos(), firstOfStreak().endedNanos() - runNanos);
  }

  private Stream<Observation> sinceFirstPass() {
    return runs.stream().dropWhile(run -> !run.isGood());
  }

  boolean haveTestsRelapsed() {
    return sinceFirstPass().anyMatch(run -> !run.isGood() && run.endings().isEmpty());
  }

  /**
   * Returns whether a run has shown the stack broken at this time or later, by failing or by
   * hanging until it recovered. A few errors after the first pass may be chance.
   */
  boolean wasBrokenAt(long nanos) {
    boolean isChance = sinceFirstPass().filter(run -> !run.isGood()).count() < LEAST_ERRORS;
    Observation pass = isChance ? sinceFirstPass().findFirst().orElseThrow() : firstOfStreak();
    return runs.stream()
            .takeWhile(run -> !run.equals(pass))
            .anyMatch(run -> run.beganNanos() >= nanos)
        || pass.endedNanos() - 2 * runNanos - SECOND > Math.max(nanos, pass.beganNanos());
  }

  Observation firstOfStreak() {
    return runs.get(runs.size() - streak);
  }

  Observation last() {
    return runs.get(runs.size() - 1);
  }

  List<Observation> runs() {
    return runs;
  }

  int relapses() {
    return relapses;
  }
}
