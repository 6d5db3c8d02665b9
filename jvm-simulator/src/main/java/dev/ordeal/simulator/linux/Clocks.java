package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.SharedPages;
import dev.ordeal.simulator.process.HostClock;

/** The host's clock, as its Linux programs see it. */
final class Clocks {
  /** The ticks of a second, in which {@code /proc} and times(2) count. */
  static final long TICKS = 100;

  /** Some programs take a monotonic time near 0 for "never". */
  private static final long UPTIME_AT_BEGINNING = 1_000_000_000_000L;

  /** Go rounds the time-out of epoll down to milliseconds, and would poll through the rest. */
  private static final long TIME_OUT_SLACK_NANOS = 1_000_000;

  private static final int CLOCK_REALTIME = 0;
  private static final int CLOCK_REALTIME_COARSE = 5;
  private static final int CLOCK_TAI = 11;

  private final Kernel kernel;
  private final HostClock clock;

  /** The latest time that a program has seen, which is ahead of a slow clock. */
  private long seen;

  private int slowLooks;

  Clocks(Kernel kernel, HostClock clock) {
    this.kernel = kernel;
    this.clock = clock;
  }

  long monotonic() {
    return Math.max(seen, UPTIME_AT_BEGINNING + clock.nanoTime(kernel.now()));
  }

  long ticks() {
    return monotonic() / (TimeStruct.SECOND / TICKS);
  }

  /** Returns the time of day, in nanoseconds since 1970. */
  long wall() {
    return clock.nanosSince(0, kernel.now())
        - clock.nanoTime(kernel.now())
        + monotonic()
        - UPTIME_AT_BEGINNING;
  }

  /** Reads a clock by its id. Those for processor time show the monotonic time. */
  long read(int id) {
    return id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE || id == CLOCK_TAI
        ? wall()
        : monotonic();
  }

  Deadline after(long nanos) {
    return new Deadline(monotonic() + Math.max(0, nanos));
  }

  /** Returns the end of a time-out, which is a little late unless it is over already. */
  Deadline timeOut(long nanos) {
    return after(nanos <= 0 ? 0 : nanos + kernel.slack(TIME_OUT_SLACK_NANOS));
  }

  long until(Deadline deadline) {
    return Math.max(0, deadline.nanos() - monotonic());
  }

  /** Parks the calling thread, until the deadline at most. */
  void park(Deadline deadline) {
    kernel.park(deadline.isNever() ? Long.MAX_VALUE : until(deadline));
  }

  /**
   * Hears that a file was opened. At its start, .NET times ever more work until a microsecond has
   * passed, which needs slower looks. Other programs go without, so that their stored scenarios
   * keep their timing.
   */
  void opened(String path) {
    if (path.endsWith("/libcoreclr.so")) {
      slowLooks = SharedPages.MOST_LOOKS;
    }
  }

  /** Shows the time to the thread that runs next. */
  void publish() {
    seen = monotonic();
    kernel.spawner().pages().setClocks(seen, wall(), SharedPages.MOST_LOOKS + slowLooks);
  }

  /** Lets the time pass that its looks at the clock have taken. */
  void collect() {
    long shown = kernel.spawner().pages().monotonicNanos();
    kernel.pass(shown - seen);
    seen = shown;
  }
}
