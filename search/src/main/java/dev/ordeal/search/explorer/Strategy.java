package dev.ordeal.search.explorer;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.RunOutcome;
import java.time.Duration;
import java.util.function.Function;

/** Chooses the trials of a search. Several threads call it. */
public interface Strategy {
  /**
   * A trial, and the name under which it is reported.
   *
   * @param runner says how a simulator runs it
   */
  record Choice(SeedPath path, TrialPlan plan, Function<TrialSimulator, RunOutcome.Runner> runner) {
    /** Creates a trial that draws everything from its plan's seed. */
    public Choice(SeedPath path, TrialPlan plan) {
      this(path, plan, simulator -> simulator::run);
    }
  }

  SeedPath next();

  /** Returns the trial of the path that {@link #next} gave this thread last. */
  Choice trial(SeedPath path);

  /** Hears how a trial went. */
  void learn(SeedPath path, SimulatedTrial run);

  /** Hears how much real time the first run of a trial took. */
  default void took(SeedPath path, Duration time) {}

  /** Returns whether the system may rightly fail to start as a trial sets it up. */
  default boolean isTentative(Choice trial) {
    return false;
  }

  /** Stops choosing tentative trials, since one did not start, and says so in words. */
  default String giveUp() {
    throw new IllegalStateException("no trial is tentative");
  }

  /** Returns whether the failures of two trials are different ones, even if they look alike. */
  default boolean areApart(SeedPath one, SeedPath other) {
    return false;
  }

  /** Returns how many different states the trials have reached. */
  int states();

  /** Returns whether the user has fixed a setting of the world, so that no trial draws it. */
  boolean isFixed(String setting);

  /** Returns whether a run was ended since it took too much real time. */
  default boolean isAbandoned(SimulatedTrial run) {
    return false;
  }
}
