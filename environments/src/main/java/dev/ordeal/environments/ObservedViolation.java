package dev.ordeal.environments;

import dev.ordeal.harness.target.Violation;

/**
 * A violation of one of the target's invariants, with the time at which it was observed.
 *
 * @param violation the invariant, and how it was violated
 * @param timeNanos the environment's time, in nanoseconds; in a trial's result, since the trial
 *     began
 * @param event the number of the event that caused it; 0 if it was found after the trial, in the
 *     nodes' files
 */
public record ObservedViolation(Violation violation, long timeNanos, long event) {

  /**
   * Returns the same in the trial's time.
   *
   * @param begunAtNanos when the trial began, in the environment's time
   */
  public ObservedViolation since(long begunAtNanos) {
    return new ObservedViolation(violation, timeNanos - begunAtNanos, event);
  }
}
