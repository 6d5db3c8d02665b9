package dev.ordeal.runner;

import dev.ordeal.environments.Liveness;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides what clients and nemesis do between a trial's start-up and its final phase. {@link
 * TrialScript#driver} chooses one for each run. All methods run in the scheduler's thread.
 */
interface Driver {
  /**
   * What a driver has seen.
   *
   * @param remarks notes for the user that leave the verdict as it is
   * @param serving which nodes answer clients, if the driver has found that out
   */
  record Result(Course course, List<String> remarks, Optional<Liveness.Serving> serving) {
    static final Result NONE = of(Course.of(List.of()));

    static Result of(Course course) {
      return new Result(course, List.of(), Optional.empty());
    }
  }

  /** Waits for what the system must do before its nodes are asked whether they are ready. */
  default void awaitSetup(Scheduler scheduler, Consumer<String> notice, Runnable then) {
    then.run();
  }

  /**
   * Starts driving. When it is done, the driver runs one of the two callbacks.
   *
   * @param heal goes on with the final phase
   * @param end ends the trial without the final phase
   */
  void start(RunningTrial trial, Runnable heal, Runnable end);

  /** Stops driving. It may be called more than once, and without a start. */
  default void stop() {}

  /** Ends the trial after the final phase. */
  default void conclude(RunningTrial trial, Runnable end) {
    end.run();
  }

  /** Returns what it has seen so far. */
  default Result result() {
    return Result.NONE;
  }

  /** Returns whether the nodes work so hard, without serving, that the trial must be given up. */
  default boolean isTooBusy() {
    return false;
  }

  /** Returns whether it reacts to the events of simulated programs. */
  default boolean followsEvents() {
    return false;
  }

  /** Hears such an event, and returns whether a fault must begin before any thread goes on. */
  default boolean hear(ProgramEvent event) {
    return false;
  }
}
