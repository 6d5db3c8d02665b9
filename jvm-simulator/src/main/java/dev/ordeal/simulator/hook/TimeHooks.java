package dev.ordeal.simulator.hook;

import static dev.ordeal.simulator.hook.Replaces.Where.JDK;

import dev.ordeal.simulator.process.HostClock;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.util.Date;

/** Clocks. */
public final class TimeHooks {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * What a look at the clock costs a program, so that a loop that waits for a time ends. The JDK
   * looks for free, because how often it does depends on what it has cached.
   */
  private static final long LOOK_NANOS = 10;

  private TimeHooks() {}

  /** A program's look at the monotonic clock. */
  @Replaces(type = "java/lang/System")
  public static long nanoTime() {
    ThreadLoop loop = Running.loop();
    if (loop == null) {
      return System.nanoTime();
    }
    loop.pass(LOOK_NANOS);
    loop.lookAtClock();
    return clock(loop).nanoTime(loop.now());
  }

  /** The JDK's look at the monotonic clock. */
  @Replaces(type = "java/lang/System", method = "nanoTime", in = JDK)
  public static long nanoTimeOfJdk() {
    ThreadLoop loop = Running.loop();
    return loop == null ? System.nanoTime() : clock(loop).nanoTime(loop.now());
  }

  /** A program's look at the wall clock. */
  @Replaces(type = "java/lang/System")
  public static long currentTimeMillis() {
    ThreadLoop loop = Running.loop();
    if (loop != null) {
      loop.pass(LOOK_NANOS);
      loop.lookAtClock();
    }
    return currentTimeMillisOfJdk();
  }

  /** The JDK's look at the wall clock. */
  @Replaces(type = "java/lang/System", method = "currentTimeMillis", in = JDK)
  public static long currentTimeMillisOfJdk() {
    ThreadLoop loop = Running.loop();
    return loop == null ? System.currentTimeMillis() : nanosSince(loop, 0) / NANOS_PER_MILLI;
  }

  /**
   * The look at the wall clock behind {@link java.time.Clock}.
   *
   * @param fromSeconds the answer is relative to this, in seconds since 1970
   * @param real the answer of the JDK
   */
  public static long nanosSince(long fromSeconds, long real) {
    ThreadLoop loop = Running.loop();
    return loop == null ? real : nanosSince(loop, fromSeconds);
  }

  /**
   * Returns whether a certificate's validity begins after {@code now}. A certificate made for the
   * simulation, on a later day than the default start date, counts as valid from the start unless
   * the date was set.
   */
  @SuppressWarnings("JavaUtilDate") // The JDK uses it.
  public static boolean isNotYetValid(Date begins, Date now) {
    ThreadLoop loop = Running.loop();
    return begins.after(now) && (loop == null || !clock(loop).isStuckBefore(begins.toInstant()));
  }

  private static long nanosSince(ThreadLoop loop, long fromSeconds) {
    return clock(loop).nanosSince(fromSeconds, loop.now());
  }

  private static HostClock clock(ThreadLoop loop) {
    return ((SimulatedProcess) loop.current().owner()).clock();
  }
}
