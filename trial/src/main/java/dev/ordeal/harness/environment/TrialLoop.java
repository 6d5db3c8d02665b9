package dev.ordeal.harness.environment;

import dev.ordeal.nemesis.Scheduler;

/** An event loop for a trial: the thread that calls {@link #run} runs all tasks. */
public interface TrialLoop extends Scheduler {

  /**
   * Runs tasks in the calling thread until {@link #stop}. An exception from a task ends the loop
   * and is rethrown.
   *
   * @throws InterruptedException if the thread is interrupted while it waits
   */
  void run() throws InterruptedException;

  /** Makes {@link #run} return after the current task; may be called from any thread. */
  void stop();
}
