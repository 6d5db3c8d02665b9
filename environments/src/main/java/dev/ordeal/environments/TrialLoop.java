package dev.ordeal.environments;

import dev.ordeal.nemesis.Scheduler;
import java.util.function.BooleanSupplier;

/** An event loop for a trial: the thread that calls {@link #run} runs all tasks. */
public interface TrialLoop extends Scheduler {

  /**
   * Runs tasks in the calling thread until {@link #stop}. An exception from a task ends the loop
   * and is rethrown.
   *
   * @throws InterruptedException if the thread is interrupted while it waits
   */
  void run() throws InterruptedException;

  /**
   * Runs further tasks from within a task, until a condition holds after one of them. That lets the
   * calling task wait without a thread of its own.
   *
   * @return false if the loop was stopped first, or its thread interrupted. {@link #run} then hears
   *     of that interrupt
   */
  default boolean runUntil(BooleanSupplier isDone) {
    throw new UnsupportedOperationException("a task of this loop cannot wait");
  }

  /** Makes {@link #run} return after the current task; may be called from any thread. */
  void stop();
}
