package dev.ordeal.simulator.process;

import java.time.Duration;
import java.time.Instant;

/**
 * The clock of a host. Normally it shows virtual time, and a fixed date; faults let it jump ahead
 * or run at another speed, or set the time of day wrong.
 */
public final class HostClock {
  /**
   * The default start date of a simulation. It is fixed, so that a seed gives the same run on any
   * day.
   */
  public static final Instant USUAL_BEGINNING = Instant.parse("2026-01-01T00:00:00Z");

  private static final long NANOS = 1_000_000_000L;
  private static final long MILLION = 1_000_000L;

  private Instant beginning = USUAL_BEGINNING;
  private long shown;
  private long shownAt;
  private long skewPerMillion;

  /** How far a fault has set the time of day ahead. */
  private long wallShift;

  /** Sets the date at which the simulation began. */
  public void setBeginning(Instant date) {
    beginning = date;
  }

  public Instant beginning() {
    return beginning;
  }

  /**
   * Returns whether the start date is still the default, and {@code time} is more than a day after
   * it.
   */
  public boolean isStuckBefore(Instant time) {
    return beginning.equals(USUAL_BEGINNING) && time.isAfter(beginning.plus(Duration.ofDays(1)));
  }

  /** Returns the monotonic time that the host sees at a virtual time, in nanoseconds. */
  public long nanoTime(long now) {
    long elapsed = now - shownAt;
    if (skewPerMillion == 0) {
      return shown + elapsed;
    }
    return shown
        + elapsed
        + elapsed / MILLION * skewPerMillion
        + elapsed % MILLION * skewPerMillion / MILLION;
  }

  /** Returns the wall clock's time, in nanoseconds since {@code fromSeconds} after 1970. */
  public long nanosSince(long fromSeconds, long now) {
    return (beginning.getEpochSecond() - fromSeconds) * NANOS + nanoTime(now) + wallShift;
  }

  /**
   * Returns after which virtual time a timer of the host fires. With a slow clock it fires early,
   * and the JDK sets it again.
   */
  public long delayOf(long nanos) {
    if (skewPerMillion <= 0) {
      return nanos;
    }
    long speed = MILLION + skewPerMillion;
    return nanos / speed * MILLION + nanos % speed * MILLION / speed;
  }

  /** Lets the clock jump ahead by so many nanoseconds. */
  public void jump(long nanos) {
    if (nanos < 0) {
      throw new IllegalArgumentException("a monotonic clock never goes back");
    }
    shown += nanos;
  }

  /** Sets the time of day ahead of the right one, or behind if negative; 0 sets it right. */
  public void shiftWall(long nanos) {
    wallShift = nanos;
  }

  /** Lets the clock run faster from now on, or slower if negative; 0 is the right speed. */
  public void skew(long now, long perMillion) {
    shown = nanoTime(now);
    shownAt = now;
    skewPerMillion = Math.max(-MILLION, perMillion);
  }
}
