package dev.ordeal.runner.walker;

import dev.ordeal.runner.walk.WalkStep;

/** A step, with the time and the {@link Walker#cost} of the trial when it began. */
public record TakenStep(WalkStep step, long atNanos, long cost) {
  /** Creates a step of a trial that counts no cost. */
  public TakenStep(WalkStep step, long atNanos) {
    this(step, atNanos, 0);
  }
}
