package dev.ordeal.harness.drive.commands;

import dev.ordeal.nemesis.Scheduler;
import java.util.function.BooleanSupplier;

/** Waits in a trial's loop for a condition that other threads bring about. */
final class Polling {
  private static final long PERIOD_NANOS = 5_000_000L;

  private Polling() {}

  /** Calls back once the condition holds, or at a time of the scheduler. That may be at once. */
  static void await(
      Scheduler scheduler, BooleanSupplier condition, long untilNanos, Runnable then) {
    if (condition.getAsBoolean() || scheduler.now() >= untilNanos) {
      then.run();
    } else {
      scheduler.schedule(
          scheduler.now() + PERIOD_NANOS, () -> await(scheduler, condition, untilNanos, then));
    }
  }
}
