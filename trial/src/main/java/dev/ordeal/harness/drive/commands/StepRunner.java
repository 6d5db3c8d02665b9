package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.walk.WalkStep;

/** Takes the steps of a walk that run the user's tests. */
public interface StepRunner {
  void take(WalkStep step, Runnable then);
}
