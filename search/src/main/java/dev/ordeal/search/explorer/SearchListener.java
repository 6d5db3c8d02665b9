package dev.ordeal.search.explorer;

import dev.ordeal.environments.Trace;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import java.io.IOException;
import java.util.Optional;

/** Hears of a search's trials as they happen, in the thread that runs each. */
public interface SearchListener {
  /** Hears nothing, and stores nothing. */
  SearchListener NONE = new SearchListener() {};

  /** The stored second run of a suspect. */
  record Repeat(RunOutcome outcome, TrialResult stored) {}

  /** Hears what is worth telling of a trial, and is not or not yet a failure. */
  default void note(SeedPath path, String words) {}

  /** Hears of a new failure before it is repeated. */
  default void suspected(SeedPath path, Failure failure) {
    note(path, "suspected failure (%s); repeating it to make sure".formatted(failure.name()));
  }

  /** The same, with all of its run. */
  default void suspected(SeedPath path, RunOutcome suspect) {
    suspected(path, suspect.failure().orElseThrow());
  }

  /**
   * Runs a suspect again with new classes, and stores that run, so that {@link #seen} needs none.
   * Returns nothing if it stores no runs.
   *
   * @param trace what the run should repeat; empty if it has another timing or length
   */
  default Optional<Repeat> repeat(
      SeedPath path, RunOutcome suspect, TrialPlan plan, Optional<Trace> trace)
      throws TrialException {
    return Optional.empty();
  }

  /**
   * Hears of a new failure that no shortcut has caused, and may store it.
   *
   * @return the stored run, if there is one
   */
  default Optional<TrialResult> seen(SeedPath path, RunOutcome failed)
      throws TrialException, IOException {
    return Optional.empty();
  }

  /** Returns whether a failed trial is to be only counted, and neither repeated nor reported. */
  default boolean isKnown(RunOutcome failed) {
    return false;
  }

  /**
   * Returns whether a trial that failed like an earlier one is to be repeated and reported too,
   * since it may have another cause.
   */
  default boolean mayBeAnotherBug(SeedPath path, RunOutcome failed) {
    return false;
  }

  /** Hears how each trial ended, after any repetition. Calls never overlap. */
  default void ended(SeedPath path, RunOutcome outcome) {}

  /** Returns whether the search only counts this failure, which an earlier search has examined. */
  default boolean isExpected(Failure failure) {
    return false;
  }
}
