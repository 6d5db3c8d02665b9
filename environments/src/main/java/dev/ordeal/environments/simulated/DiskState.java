package dev.ordeal.environments.simulated;

import dev.ordeal.environments.simulated.machine.MachineDisk;
import java.io.IOException;

/** The current faults of a disk (slow, full, failing fsyncs), and statistics of their effects. */
final class DiskState implements MachineDisk {
  private final Conditions conditions;
  private final SimRandom random;
  private long slowNanosMin;
  private long slowNanosMax;
  private boolean full;
  private long refusals;
  private boolean failing;
  private long failures;
  private long forces;
  private long fastestNanos;
  private long slowestNanos;

  DiskState(Conditions conditions, SimRandom random) {
    this.conditions = conditions;
    this.random = random;
  }

  /** Returns the duration of the next fsync. */
  long forceNanos() {
    long nanos = drawn();
    fastestNanos = forces == 0 ? nanos : Math.min(fastestNanos, nanos);
    slowestNanos = forces == 0 ? nanos : Math.max(slowestNanos, nanos);
    forces++;
    return nanos;
  }

  private long drawn() {
    if (slowNanosMax > 0) {
      return random.between(slowNanosMin, slowNanosMax);
    }
    return random.chance(conditions.slowForce())
        ? random.between(conditions.forceNanosMin(), conditions.slowForceNanosMax())
        : random.between(conditions.forceNanosMin(), conditions.forceNanosMax());
  }

  @Override
  public void setSlow(long nanosMin, long nanosMax) {
    slowNanosMin = nanosMin;
    slowNanosMax = nanosMax;
    forces = 0;
  }

  @Override
  public void setFull(boolean isFull) {
    full = isFull;
    refusals = 0;
  }

  /** Returns how many of these bytes fit: all, unless the disk is full. */
  int spaceFor(int bytes) {
    return full ? (int) random.between(0, bytes - 1L) : bytes;
  }

  /** Counts a refused write, and returns the exception for it. */
  IOException refusal(String name) {
    refusals++;
    return new IOException("cannot append to " + name + ": no space left on device");
  }

  @Override
  public void setFailing(boolean isFailing) {
    failing = isFailing;
    failures = 0;
  }

  /** Returns whether the current fsync fails; the one after it does not. */
  boolean forceFails() {
    boolean fails = failing;
    failing = false;
    failures += fails ? 1 : 0;
    return fails;
  }

  @Override
  public long failures() {
    return failures;
  }

  @Override
  public long refusals() {
    return refusals;
  }

  @Override
  public long forces() {
    return forces;
  }

  @Override
  public long fastestNanos() {
    return fastestNanos;
  }

  @Override
  public long slowestNanos() {
    return slowestNanos;
  }
}
