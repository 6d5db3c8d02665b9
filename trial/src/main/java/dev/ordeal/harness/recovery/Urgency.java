package dev.ordeal.harness.recovery;

/** How soon a run of the tests needs its turn, where several copies of a stack share them. */
public enum Urgency {
  /** Its moment matters, as that of the first run after a fault does. */
  HIGH,
  USUAL,
  /** It only looks whether anything has changed, as the runs of a long wait do. */
  LOW
}
