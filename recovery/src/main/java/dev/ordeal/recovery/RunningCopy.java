package dev.ordeal.recovery;

import dev.ordeal.environments.Containers;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One running copy of a stack, as its check sees it: on Docker, on Kubernetes, or in the simulator.
 *
 * <p>The check is straight code. While one of these methods blocks, the trial's loop goes on with
 * its other tasks in the same thread, so a simulated trial still repeats exactly.
 */
public interface RunningCopy {
  /** Unwinds a check that is waiting when its trial ends. */
  final class Ended extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Ended() {
      super(null, null, false, false);
    }
  }

  /** The faults of the trial so far, in the time of its loop. */
  interface Faults {
    List<WalkStep> steps();

    /** Returns when a fault last began or ended. */
    long changedAtNanos();

    /** Returns when a fault first began or ended from this time on; that time if none has. */
    long firstChangeSince(long nanos);

    boolean isAnyInForce();

    /** Returns how many were seen to take effect. */
    int effective();
  }

  Target target();

  Containers containers();

  Faults faults();

  /** Returns the trial's loop, for work that goes on while the check waits. */
  Scheduler scheduler();

  TrafficClock trafficClock();

  /** Takes steps that are not part of the trial's scenario, and waits until they are done. */
  void take(List<WalkStep> steps);

  /**
   * Waits for a condition that a task of the loop brings about.
   *
   * @throws Ended if the trial ends first
   */
  void awaitTask(BooleanSupplier isDone);

  /** Ends the trial. */
  void end();

  default long now() {
    return scheduler().now();
  }

  /** Begins work, and waits until it calls back in the loop. */
  default <T> T await(Consumer<Consumer<T>> work) {
    List<T> result = new ArrayList<>();
    work.accept(result::add);
    awaitTask(() -> !result.isEmpty());
    return result.get(0);
  }

  default void sleepUntil(long nanos) {
    this.<Long>await(
        then -> scheduler().schedule(Math.max(now(), nanos), () -> then.accept(nanos)));
  }

  /** Waits for a condition that another thread brings about, or until a time. */
  default void poll(BooleanSupplier condition, long untilNanos) {
    while (!condition.getAsBoolean() && now() < untilNanos) {
      sleepUntil(now() + Watch.SECOND / 200);
    }
  }
}
