package dev.ordeal.recovery;

import java.time.Duration;

/** How long a check waits for a stack, and whether it then looks for the stuck service. */
public enum Patience {
  /** Until a suspicion, and one run that passes is enough. It proves no failure. */
  FIRST_LOOK(0),
  /** Only as long as after a restart. It can find the stuck service, but proves no failure. */
  BRIEF(0),
  /** Until the recovery limit. It restarts nothing, and leaves a failure unclear. */
  LIMIT(1),
  /** A back-off that doubles makes its next try within twice the limit. */
  FULL(2);

  private final int limits;

  Patience(int limits) {
    this.limits = limits;
  }

  /** Returns how long the tests may fail after a fault. */
  public Duration of(Duration limit, Baseline baseline) {
    return limit
        .multipliedBy(limits)
        .plusNanos(this == FIRST_LOOK ? baseline.suspicionNanos() : baseline.longestWait());
  }
}
