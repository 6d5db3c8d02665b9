package dev.ordeal.simulator.thread;

/**
 * How much a thread has worked lately, in ticks of {@link Preemption}; its waits make up for that.
 * A thread that has worked much more than it has waited is busy, and must rest after each step. So
 * a busy loop needs few steps for a long time, and the other threads go on meanwhile.
 */
final class Load {
  /** What a step counts besides its loops and calls, since a thread may spin by yielding. */
  static final int STEP_TICKS = 1_000;

  /** More than servers work without a wait, even when they start. */
  private static final long BUSY_TICKS = 20_000_000;

  /** After each so many further ticks, the rests get twice as long. */
  private static final long DOUBLING_TICKS = 500_000;

  private static final int MOST_DOUBLINGS = 7;
  private static final long MOST_TICKS = BUSY_TICKS + MOST_DOUBLINGS * DOUBLING_TICKS;
  private static final long LONGEST_REST_NANOS = 50_000_000;

  /** A thread that has only computed for so long has made some 150 million turns of loops. */
  private static final long SPIN_NANOS = 60_000_000_000L;

  /** A spinning thread gets turns of this length, so it still notices if its loop can end. */
  private static final int SPIN_TICKS = 100;

  private long ticks;
  private long credit;
  private long stoppedAt;
  private long restsUntil;
  private long spunNanos;

  long ticksUntilBusy() {
    return Math.max(0, BUSY_TICKS - ticks) + credit;
  }

  /** Lets the thread work so much, once, before its work counts. */
  void grant(long freeTicks) {
    credit = freeTicks;
  }

  boolean spins() {
    return spunNanos >= SPIN_NANOS;
  }

  /** Returns how many ticks its next turn has, of those that were drawn. */
  int turn(int drawn) {
    return spins() ? Math.min(drawn, SPIN_TICKS) : drawn;
  }

  /**
   * Counts a step that has just ended.
   *
   * @param onlyComputed whether it made no system call, and ended since its turn was over
   * @param leastRest in nanoseconds
   */
  void worked(long stepTicks, boolean onlyComputed, long leastRest, long now) {
    long free = Math.min(credit, stepTicks);
    credit -= free;
    ticks = Math.min(ticks + stepTicks - free, MOST_TICKS);
    long nanos = stepTicks * Preemption.NANOS_PER_TICK;
    long rest =
        ticks > BUSY_TICKS
            ? Math.min(nanos << ((ticks - BUSY_TICKS) / DOUBLING_TICKS), LONGEST_REST_NANOS)
            : 0;
    if (spins() && onlyComputed) {
      rest = LONGEST_REST_NANOS;
    }
    rest = Math.max(rest, leastRest);
    stoppedAt = now;
    restsUntil = now + rest;
    spunNanos = onlyComputed ? spunNanos + nanos + rest : 0;
  }

  /** Forgets its work so far, since that has led somewhere. */
  void relieve() {
    ticks = 0;
  }

  /** Counts the wait since its last step. */
  void woke(long now) {
    ticks = Math.max(0, ticks - (now - stoppedAt) / Preemption.NANOS_PER_TICK);
  }

  /** Returns when its last step ended. */
  long stoppedAt() {
    return stoppedAt;
  }

  /** Returns when it may run again. */
  long restsUntil() {
    return restsUntil;
  }

  /** Returns for how long it has only computed; pauses of its process do not count. */
  long spunNanos() {
    return spunNanos;
  }
}
