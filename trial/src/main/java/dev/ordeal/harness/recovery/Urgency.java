package dev.ordeal.harness.recovery;

/** How soon a run of the tests needs its turn, where several copies of a stack share them. */
public enum Urgency {
  /** A delay would change what the run measures, as with the first run after a fault. */
  HIGH,
  /** As high, and another such run follows at once, for which the usual ones wait. */
  FOLLOWED,
  USUAL,
  /** It only looks whether anything has changed, as the runs of a long wait do. */
  LOW
}
