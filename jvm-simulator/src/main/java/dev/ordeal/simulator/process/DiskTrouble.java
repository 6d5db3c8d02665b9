package dev.ordeal.simulator.process;

import java.util.SplittableRandom;

/** What is wrong with a disk: it is slow, full or cannot force. Counts what programs noticed. */
public final class DiskTrouble {
  private static final long FASTEST_NANOS = 50_000;
  private static final long SPREAD_NANOS = 950_000;

  private final SplittableRandom random;
  private long slowMin;
  private long slowMax;
  private boolean full;
  private boolean failing;
  private long forces;
  private long fastestNanos;
  private long slowestNanos;
  private long refusals;
  private long failures;
  private long affectedCalls;

  DiskTrouble(SplittableRandom random) {
    this.random = random;
  }

  /**
   * Sets by how much each force takes longer, at least and at most, or 0 and 0; restarts the
   * measurement.
   */
  public void setSlow(long nanosMin, long nanosMax) {
    slowMin = nanosMin;
    slowMax = nanosMax;
    forces = 0;
  }

  /** Lets writes fail that need more space, or succeed again; restarts the count of refusals. */
  public void setFull(boolean isFull) {
    full = isFull;
    refusals = 0;
  }

  /** Returns whether writes fail that need more space. */
  public boolean isFull() {
    return full;
  }

  /** Lets the next force fail, or not; restarts the count of failures. */
  public void setFailing(boolean isFailing) {
    failing = isFailing;
    failures = 0;
  }

  /** Counts a call that was refused or cut short for lack of space. */
  public void countRefusal() {
    refusals++;
    affectedCalls++;
  }

  /** Returns how long the next force takes. */
  long forceNanos() {
    long nanos = FASTEST_NANOS + random.nextLong(SPREAD_NANOS);
    if (slowMax > 0) {
      affectedCalls++;
      nanos += random.nextLong(slowMin, slowMax + 1);
    }
    fastestNanos = forces == 0 ? nanos : Math.min(fastestNanos, nanos);
    slowestNanos = forces == 0 ? nanos : Math.max(slowestNanos, nanos);
    forces++;
    return nanos;
  }

  /** Returns whether the present force fails; the one after it does not. */
  boolean forceFails() {
    boolean fails = failing;
    failing = false;
    failures += fails ? 1 : 0;
    affectedCalls += fails ? 1 : 0;
    return fails;
  }

  /** Returns how many forces there were since the speed changed. */
  public long forces() {
    return forces;
  }

  /** Returns how long the fastest of them took. */
  public long fastestNanos() {
    return fastestNanos;
  }

  /** Returns how long the slowest of them took. */
  public long slowestNanos() {
    return slowestNanos;
  }

  /** Returns how many writes found no space. */
  public long refusals() {
    return refusals;
  }

  /** Returns how many forces failed. */
  public long failures() {
    return failures;
  }

  /** Returns how many calls have ever been refused, failed or slowed down. */
  public long affectedCalls() {
    return affectedCalls;
  }
}
