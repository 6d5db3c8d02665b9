package dev.ordeal.recovery.table;

import dev.ordeal.environments.RealStack;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Urgency;
import dev.ordeal.runner.cells.RecoveryResult;

/** What the {@link TableMachine} hears. */
public sealed interface Event {
  /** Time has passed. */
  record Tick() implements Event {}

  /** The search is to end now, without finishing the questions that have begun. */
  record Stop() implements Event {}

  /** The answer to {@link Command.Measure}. */
  record Measured(Room room) implements Event {}

  /** The answer to {@link Command.KeepData}. */
  record Kept(RealStack.Keeping outcome) implements Event {}

  /** The check of a copy has something to tell. */
  record Told(Copy copy, CopyEvent news) implements Event {}

  /** A copy wants to run a command on the host. */
  record WantsTurn(Copy copy, Urgency urgency) implements Event {}

  /** The tests pass on a copy, and it has nothing to do. */
  record WantsJob(Copy copy) implements Event {}

  /** A job has ended. If it awaits the tests, only flows have judged it. */
  record Finished(Copy copy, Report report, boolean awaitsTests) implements Event {}

  /** The tests have never passed on a copy. */
  record FailedToStart(Copy copy, RecoveryResult why) implements Event {}

  record Removed(Copy copy) implements Event {}
}
