package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.Baseline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Limits the time in which a search without a time limit breaks calls. */
final class CallBudget {
  /**
   * With the start of a stack, and a repeat on a fresh copy, a search then takes about ten minutes.
   */
  private static final Duration OF_DROPS = Duration.ofMinutes(5);

  /** A held reply takes a minute, and each pair of services should get one. */
  private static final Duration OF_HOLDS = OF_DROPS.plusMinutes(2);

  private final CallTrials calls;
  private Duration spent = Duration.ZERO;
  private long lastNanos = System.nanoTime();

  CallBudget(CallTrials calls) {
    this.calls = calls;
  }

  /**
   * Counts the time since the last call, and ends the first looks once it is used up.
   *
   * @param isLooking false while no copy breaks calls, as when it has made room for a repeat
   */
  void apply(boolean isLooking) {
    long now = System.nanoTime();
    spent = spent.plusNanos(isLooking ? now - lastNanos : 0);
    lastNanos = now;
    if (spent.compareTo(OF_DROPS) > 0) {
      calls.takeNoMore(/* keepsHolds= */ spent.compareTo(OF_HOLDS) < 0);
    }
  }

  /** Estimates how long the first looks will go on. Each takes two runs of the tests. */
  Duration timeLeft(Baseline first) {
    Duration needed =
        Duration.ofNanos(2 * first.runNanos()).plusSeconds(1).multipliedBy(calls.left());
    return Collections.min(List.of(needed, OF_DROPS.minus(spent)));
  }
}
