package dev.ordeal.harness.search;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** When work must end: at a time, or as soon as it is interrupted. */
public record Deadline(long atNanos, BooleanSupplier interrupted) {
  public static Deadline after(Duration time, BooleanSupplier interrupted) {
    return new Deadline(System.nanoTime() + time.toNanos(), interrupted);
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
