package dev.ordeal.simulator.linux;

import java.util.function.LongConsumer;

/**
 * A timer that expires once or regularly. A simulated thread waits for it, so it follows the host's
 * clock.
 */
final class IntervalTimer {
  private final Kernel kernel;
  private final int clock;
  private final LongConsumer expired;
  private Deadline next = Deadline.NEVER;
  private long intervalNanos;
  private boolean started;
  private Thread thread;

  /**
   * Creates a timer on the clock with this id. It tells how often it has expired since it last did
   * so.
   */
  IntervalTimer(Kernel kernel, int clock, LongConsumer expired) {
    this.kernel = kernel;
    this.clock = clock;
    this.expired = expired;
  }

  /** Returns the time until it expires; 0 if it is off, as Linux has it. */
  long remainingNanos() {
    return next.isNever() ? 0 : Math.max(1, kernel.clocks().until(next));
  }

  /** Returns its {@code itimerspec} or {@code itimerval}. */
  byte[] setting(TimeStruct time) {
    return time.bytes(intervalNanos, remainingNanos());
  }

  /** Sets the first expiry, or turns it off with 0. */
  void set(long nanos, boolean absolute, long newIntervalNanos) {
    next =
        nanos == 0
            ? Deadline.NEVER
            : kernel.clocks().after(absolute ? nanos - kernel.clocks().read(clock) : nanos);
    intervalNanos = newIntervalNanos;
    if (!started && nanos != 0) {
      started = true;
      kernel.startThread("timer", this::run);
    } else if (thread != null && !kernel.isEnded()) {
      kernel.unpark(thread);
    }
  }

  void cancel() {
    set(0, false, 0);
  }

  private void run() {
    thread = Thread.currentThread();
    while (!next.isNever()) {
      long late = kernel.clocks().monotonic() - next.nanos();
      if (late < 0) {
        kernel.clocks().park(next);
      } else {
        long count = intervalNanos == 0 ? 1 : 1 + late / intervalNanos;
        next =
            intervalNanos == 0
                ? Deadline.NEVER
                : new Deadline(next.nanos() + count * intervalNanos);
        expired.accept(count);
      }
    }
    thread = null;
    started = false;
  }
}
