package dev.ordeal.recovery.table;

import dev.ordeal.recovery.Patience;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;

/** What a copy of the stack does next. */
public sealed interface Job {
  List<WalkStep> steps();

  /** Says how long its last step waits. */
  default Patience patience() {
    return Patience.LIMIT;
  }

  /** Returns whether it watches or breaks calls. Its copy takes no cell after it. */
  default boolean isOfCalls() {
    return steps().get(0) instanceof WalkStep.OfCalls;
  }

  default boolean isOverlap() {
    return steps().get(0) instanceof WalkStep.Overlap;
  }

  /** Injects the fault of a question, and waits for the recovery. */
  record Trial(Question question, Kind kind, List<WalkStep> steps) implements Job {
    @Override
    public Patience patience() {
      return switch (kind) {
        case SHARED -> isOfCalls() ? Patience.FIRST_LOOK : Patience.LIMIT;
        case RESTARTS -> Patience.BRIEF;
        case ALONE, AGAIN, AFTER_EARLIER, UNDISTURBED -> Patience.FULL;
      };
    }

    /** Returns whether it needs a copy that has not started yet. */
    public boolean startsItsCopy() {
      return steps.get(0).startsStack();
    }

    /** Returns whether it is the repeat of a cell whose fault must meet no run of the tests. */
    public boolean sparesTests() {
      return kind == Kind.UNDISTURBED && !isOfCalls();
    }
  }

  /** Finds the calls that the tests cause. */
  record LearnCalls() implements Job {
    @Override
    public List<WalkStep> steps() {
      return List.of(new WalkStep.LearnCalls());
    }
  }

  /** Finds the calls that a service makes only once. */
  record LearnStart(String service) implements Job {
    @Override
    public List<WalkStep> steps() {
      return List.of(new WalkStep.LearnStart(service));
    }

    @Override
    public Patience patience() {
      return Patience.FIRST_LOOK;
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
      return List.of(new WalkStep.WatchSuite(1, 0, 0));
    }

    @Override
    public Patience patience() {
      return Patience.BRIEF;
    }
  }

  /** Runs the tests on a copy that has a {@link Batch}. */
  record RunTests() implements Job {
    @Override
    public List<WalkStep> steps() {
      return List.of(new WalkStep.WatchSuite(1, 0, 0));
    }

    @Override
    public Patience patience() {
      return Patience.BRIEF;
    }
  }

  /** Stops the stack for good. The tests must then fail. */
  record StopAll() implements Job {
    @Override
    public List<WalkStep> steps() {
      return List.of(new WalkStep.FailSuite());
    }
  }

  /** The ways to try a question. All but the first need a copy that has had no fault. */
  enum Kind {
    /** On a copy that serves question after question, so that a failure is only a suspicion. */
    SHARED,
    ALONE,
    /** Beside the long wait of that one, to see the failure again and find the stuck service. */
    RESTARTS,
    /** A second time alone, for a failure that no restart can show, such as a loss. */
    AGAIN,
    /** After the faults that the shared copy had before. */
    AFTER_EARLIER,
    /**
     * With no run of the tests near the fault. Repeated requests go on, since the tests have passed
     * beside them in any order.
     */
    UNDISTURBED
  }
}
