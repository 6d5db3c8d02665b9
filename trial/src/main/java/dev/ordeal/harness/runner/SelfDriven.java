package dev.ordeal.harness.runner;

import dev.ordeal.harness.environment.jvm.StartsItsNodes;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.history.History;
import java.util.function.Supplier;

/** A target that conducts its trial itself, in place of clients and nemesis. */
public interface SelfDriven extends StartsItsNodes {

  /**
   * Begins, in the scheduler's thread.
   *
   * @param done ends the trial
   * @return gives the doubts, steps and kinds of events when the trial is over
   */
  Supplier<Course> drive(TestStage stage, Runnable done);

  /** Returns the target that repeats a run, if it is given that run's faults. */
  default Target repeating(History history) {
    return this;
  }

  /**
   * Checks a line of its scenario.
   *
   * @throws IllegalArgumentException with one line, if it cannot take it
   */
  default void check(WalkStep step) {}
}
