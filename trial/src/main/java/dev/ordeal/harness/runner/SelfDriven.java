package dev.ordeal.harness.runner;

import dev.ordeal.harness.environment.jvm.StartsItsNodes;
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
}
