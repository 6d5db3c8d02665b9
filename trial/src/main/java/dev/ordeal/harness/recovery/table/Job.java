package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.Patience;
import dev.ordeal.harness.walk.WalkStep;
import java.util.List;

/** What a copy of the stack does next. */
public sealed interface Job {
  List<WalkStep> steps();

  /** Injects a fault, and waits for the recovery. */
  sealed interface OfFault extends Job {
    Patience patience();
  }

  /** A job that watches or breaks calls. Its copy takes no cell after it. */
  sealed interface OfCalls extends Job {}

  /** Finds the calls that the tests cause. */
  record LearnCalls() implements OfCalls {
    @Override
    public List<WalkStep> steps() {
      return List.of(new WalkStep.LearnCalls());
    }
  }

  /** Breaks a call: for a first look, or with full patience on a fresh copy. */
  record OfCall(WalkStep.BreakCall step, Patience patience) implements OfFault, OfCalls {
    @Override
    public List<WalkStep> steps() {
      return List.of(step);
    }
  }

  /**
   * Injects the fault of a cell, and waits for the recovery.
   *
   * @param number the number of its trial in the {@code RecoveryTrials}
   */
  record OfCell(int number, Kind kind, List<WalkStep> steps) implements OfFault {
    @Override
    public Patience patience() {
      return kind.patience();
    }

    /** Returns whether it needs a copy that has not started yet. */
    public boolean startsItsCopy() {
      return steps.get(0) instanceof WalkStep.InterruptStart;
    }
  }

  /** Runs the tests without any fault. All runs must pass. */
  record Control(WalkStep.WatchSuite watch) implements Job {
    @Override
    public List<WalkStep> steps() {
      return List.of(watch);
    }
  }

  /** Runs the tests once more on the copy that gets no fault. */
  record OneRun() implements Job {
    @Override
    public List<WalkStep> steps() {
      return List.of(new WalkStep.RunSuite(true));
    }
  }

  /** Stops the stack for good. The tests must then fail. */
  record StopAll() implements Job {
    @Override
    public List<WalkStep> steps() {
      return List.of(new WalkStep.FailSuite());
    }
  }

  /** The ways to try a cell. All but the first need a copy that has had no fault. */
  enum Kind {
    /** On a copy that serves cell after cell, so that a failure is only a suspicion. */
    SHARED,
    ALONE,
    /** Beside the long wait of that one, to see the failure again and find the stuck service. */
    RESTARTS,
    /** A second time alone, for a failure that no restart can show, such as a loss. */
    AGAIN,
    /** After the faults that the shared copy had before. */
    AFTER_EARLIER,
    /** With no run of the tests near the fault. */
    UNDISTURBED;

    public Patience patience() {
      return switch (this) {
        case SHARED -> Patience.LIMIT;
        case RESTARTS -> Patience.BRIEF;
        case ALONE, AGAIN, AFTER_EARLIER, UNDISTURBED -> Patience.FULL;
      };
    }
  }
}
