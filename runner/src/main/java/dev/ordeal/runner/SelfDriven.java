package dev.ordeal.runner;

import dev.ordeal.environments.simulated.jvm.StartsItsNodes;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.history.History;
import dev.ordeal.runner.walk.WalkStep;
import java.util.Optional;
import java.util.function.Supplier;

/** A target that conducts its trial itself, in place of clients and nemesis. */
public interface SelfDriven extends StartsItsNodes {
  /** Returns the target of a plan as a test; empty if it is an ordinary cluster. */
  static Optional<SelfDriven> of(TrialPlan plan) {
    return TargetAbilities.of(plan.target()).find(SelfDriven.class);
  }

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
