package dev.ordeal.recovery;

import java.time.Duration;

/**
 * How soon a run of the tests needs its turn, where several copies of a stack share them.
 *
 * @param mayWait after this long, it goes before all runs that can still wait
 */
public record Urgency(Duration mayWait) {
  /** A delay would change what the run measures, as with the first run after a fault. */
  public static final Urgency HIGH = new Urgency(Duration.ZERO);

  /** It comes when its copy has used less time than the others that wait. */
  public static final Urgency USUAL = new Urgency(Duration.ofSeconds(90));

  /** Returns the urgency of a run whose result is needed after this time. */
  public static Urgency within(long nanos) {
    return nanos < USUAL.mayWait.toNanos()
        ? new Urgency(Duration.ofNanos(Math.max(0, nanos)))
        : USUAL;
  }
}
