package dev.ordeal.simulator.thread;

/**
 * Notices that a thread polls, and slows it as a loaded machine with coarse timers would. Virtual
 * time then passes in fewer steps.
 *
 * <p>A thread is idle as long as it sends nothing, wakes no other thread and is woken by none. Work
 * on memory and files looks idle too, so the delays are bounded.
 */
final class Polling {
  /** So many idle steps in a row have no delay. */
  private static final int FREE_STEPS = 16;

  /** A delay is at most one part in so many of the time for which the thread has been idle. */
  private static final int PARTS = 2;

  private static final long LONGEST_YIELD_NANOS = 1_000_000;

  /** The timer tick of a Linux with HZ=100. */
  private static final long LONGEST_WAIT_NANOS = 10_000_000;

  private static final int MOST_STRETCH = 10;

  /** After so many idle looks at the clock in one step, a thread loses its turn for a while. */
  private static final int MOST_LOOKS = 100;

  private static final long LOOKS_REST_NANOS = 500_000;

  private long idleSteps;
  private long idleSince;
  private int looks;

  /** Counts a step that begins. */
  void step(long now) {
    looks = 0;
    if (idleSteps++ == 0) {
      idleSince = now;
    }
  }

  /** Notes that the thread is not idle. */
  void reset() {
    idleSteps = 0;
    looks = 0;
  }

  /** Counts a look at the clock, and returns whether the thread's turn is over. */
  boolean look() {
    return ++looks >= MOST_LOOKS;
  }

  /** Returns after how many nanoseconds a wait with this time-out ends if nobody wakes it. */
  long timeOut(long nanos, long now) {
    if (nanos >= LONGEST_WAIT_NANOS) {
      return nanos;
    }
    long most = Math.min(LONGEST_WAIT_NANOS, Math.max(LONGEST_YIELD_NANOS, nanos * MOST_STRETCH));
    return Math.max(nanos, delay(most, now));
  }

  /** Returns how many nanoseconds the thread rests after a step that did not end in a wait. */
  long rest(boolean wasPreempted, long now) {
    if (looks >= MOST_LOOKS) {
      return LOOKS_REST_NANOS;
    }
    return wasPreempted ? 0 : delay(LONGEST_YIELD_NANOS, now);
  }

  private long delay(long most, long now) {
    return idleSteps > FREE_STEPS ? Math.min(most, (now - idleSince) / PARTS) : 0;
  }
}
