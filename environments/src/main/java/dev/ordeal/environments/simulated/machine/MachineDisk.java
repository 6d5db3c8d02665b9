package dev.ordeal.environments.simulated.machine;

/** The disk of a simulated machine: injects faults into it, and counts what the process noticed. */
public interface MachineDisk {
  /** The minimum duration of an fsync on a slow disk: longer than it ever is by chance. */
  long SLOW_NANOS_MIN = 160_000_000L;

  /** The maximum duration of an fsync on a slow disk. */
  long SLOW_NANOS_MAX = 600_000_000L;

  /**
   * Makes every fsync take a time between these, or a normal time if both are 0. Restarts the
   * measurement.
   */
  void setSlow(long nanosMin, long nanosMax);

  /** Makes the disk full or not, and restarts the count of refusals. */
  void setFull(boolean isFull);

  /** Makes the next fsync fail or not, and restarts the count of failures. */
  void setFailing(boolean isFailing);

  /** Returns the number of fsyncs since the speed changed. */
  long forces();

  /** Returns the shortest duration of an fsync since the speed changed, in nanoseconds. */
  long fastestNanos();

  /** Returns the longest duration of an fsync since the speed changed, in nanoseconds. */
  long slowestNanos();

  /** Returns the number of refused writes since the disk became full. */
  long refusals();

  /** Returns the number of failed fsyncs. */
  long failures();
}
