package dev.ordeal.search;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** When work must end: at a time, or as soon as it is interrupted. */
public record Deadline(long atNanos, BooleanSupplier interrupted) {
  /**
   * The share of a time limit that needed work may add. It stays below a tenth, since workers take
   * a moment to stop.
   */
  private static final double OVERTIME = 0.07;

  public static Deadline after(Duration time, BooleanSupplier interrupted) {
    return new Deadline(System.nanoTime() + time.toNanos(), interrupted);
  }

  /** Returns when even needed work is aborted, if this is the end of a time limit. */
  public Deadline withOvertimeOf(Duration limit) {
    return new Deadline(atNanos + (long) (OVERTIME * limit.toNanos()), interrupted);
  }

  boolean hasPassed() {
    return System.nanoTime() - atNanos >= 0 || interrupted.getAsBoolean();
  }

  /** Returns the time until then, which is never zero. */
  Duration left() {
    return Duration.ofNanos(Math.max(1, atNanos - System.nanoTime()));
  }

  /** Returns the deadline after a part of the time that is left. */
  Deadline share(double part) {
    return after(Duration.ofNanos((long) (left().toNanos() * part)), interrupted);
  }

  Deadline atMost(Duration time) {
    return left().compareTo(time) <= 0 ? this : after(time, interrupted);
  }

  Deadline atLeast(Duration time) {
    return left().compareTo(time) >= 0 ? this : after(time, interrupted);
  }
}
