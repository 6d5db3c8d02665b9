package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.Baseline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

/** Limits the time in which a search without a time limit breaks calls. */
final class CallBudget {
  /**
   * With the start of a stack, and a repeat on a fresh copy, a search then takes about ten minutes.
   */
  private static final Duration OF_DROPS = Duration.ofMinutes(5);

  /** A held reply takes a minute, and each pair of services should get one. */
  private static final Duration OF_HOLDS = OF_DROPS.plusMinutes(2);

  private final CallTrials calls;
  private OptionalLong beganNanos = OptionalLong.empty();

  CallBudget(CallTrials calls) {
    this.calls = calls;
  }

  void begin() {
    beganNanos = OptionalLong.of(System.nanoTime());
  }

  private Duration spent() {
    long now = System.nanoTime();
    return Duration.ofNanos(now - beganNanos.orElse(now));
  }

  void apply() {
    if (spent().compareTo(OF_DROPS) > 0) {
      calls.takeNoMore(/* keepsHolds= */ spent().compareTo(OF_HOLDS) < 0);
    }
  }

  /** Estimates how long the first looks will go on. Each takes two runs of the tests. */
  Duration timeLeft(Baseline first) {
    Duration needed =
        Duration.ofNanos(2 * first.runNanos()).plusSeconds(1).multipliedBy(calls.left());
    return Collections.min(List.of(needed, OF_DROPS.minus(spent())));
  }
}
