package dev.ordeal.environments.simulated;

/**
 * A machine's monotonic clock. It starts at a random time, drifts a little, can be made faulty, and
 * never goes back.
 */
final class Clock {
  private static final long MILLION = 1_000_000;

  /** All simulations begin on 1 January 2026, so that the time of day is reproducible too. */
  private static final long WALL_ORIGIN_NANOS = 1_767_225_600_000L * MILLION;

  private long shown;
  private long shownAt;
  private long driftPerMillion;
  private long skewPerMillion;

  /** The time of day minus the clock's time, in nanoseconds. */
  private long wallAhead;

  /** How far a fault has set the time of day ahead. */
  private long wallShift;

  /** Restarts the clock, as a boot does; an injected skew or wrong time of day stays. */
  void boot(long worldNow, long origin, long drift) {
    shown = origin;
    shownAt = worldNow;
    driftPerMillion = drift;
    wallAhead = WALL_ORIGIN_NANOS + worldNow - origin;
  }

  /**
   * Returns the time of day in milliseconds since 1970. A boot sets it right, unless a fault has
   * set it wrong.
   */
  long readWallMillis(long worldNow) {
    return Math.floorDiv(read(worldNow) + wallAhead + wallShift, MILLION);
  }

  /** Returns the clock's time at a given simulated time, in nanoseconds. */
  long read(long worldNow) {
    long elapsed = worldNow - shownAt;
    long rate = rate();
    return shown + elapsed + elapsed / MILLION * rate + elapsed % MILLION * rate / MILLION;
  }

  /** Makes the clock run faster, or slower if negative; it never goes back. */
  void skew(long worldNow, long perMillion) {
    shown = read(worldNow);
    shownAt = worldNow;
    skewPerMillion = perMillion;
  }

  /** Sets the time of day ahead of the right one, or behind if negative. */
  void shiftWall(long nanos) {
    wallShift = nanos;
  }

  /** Sets the clock forward. */
  void jump(long nanos) {
    if (nanos < 0) {
      throw new IllegalArgumentException("a monotonic clock never goes back");
    }
    shown += nanos;
  }

  /**
   * Returns the simulated time until the clock shows a given time. The result is never too long,
   * but it is too short if the clock runs slow or is stopped.
   */
  long worldNanosUntil(long worldNow, long time) {
    long left = Math.max(0, time - read(worldNow));
    long speed = MILLION + rate();
    return speed > MILLION ? left / speed * MILLION + left % speed * MILLION / speed : left;
  }

  private long rate() {
    return Math.max(-MILLION, driftPerMillion + skewPerMillion);
  }
}
