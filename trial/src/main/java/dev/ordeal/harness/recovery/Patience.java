package dev.ordeal.harness.recovery;

/** How long a check waits for a stack, and whether it then looks for the stuck service. */
public enum Patience {
  /** Until the recovery limit. A failure is left unclear. */
  LIMIT,
  /** Twice the limit. Then services are restarted. */
  FULL
}
