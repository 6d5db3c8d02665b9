package dev.ordeal.recovery.table;

import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Optional;

/** What the {@link TableMachine} asks for. */
public sealed interface Command {
  /**
   * Start a fresh copy.
   *
   * @param faults all faults that it may get
   * @param firstStart the job that must start it, which is then its only one
   * @param first how the first copy has started
   * @param lessons what the first copy has learned
   */
  record Launch(
      Copy copy,
      Setup setup,
      List<WalkStep> faults,
      Optional<Job.Trial> firstStart,
      Optional<Baseline> first,
      Optional<Lessons> lessons)
      implements Command {}

  /** A command for a copy that has been launched. */
  sealed interface ToCopy extends Command {
    Copy copy();
  }

  /** Do a job. Flows alone may judge it if the tests run on this copy later. */
  record Run(Copy copy, Job job, boolean runsTestsLater) implements ToCopy {}

  record GrantTurn(Copy copy) implements ToCopy {}

  /** Restart this service first, which another copy has found stuck after such a fault. */
  record Hint(Copy copy, Optional<String> stuck) implements ToCopy {}

  /** End its trial where it is, and remove it. */
  record End(Copy copy) implements ToCopy {}

  /** Find how many copies can run. */
  record Measure(Setup setup) implements Command {}

  /** Stop the only copy and keep its data, if that is worth it. */
  record KeepData() implements Command {}

  record Say(String words) implements Command {}

  /** Show a failure whole. Until it is confirmed, its long wait still runs. */
  record Show(Diagnosis diagnosis, boolean isConfirmed) implements Command {}

  /** Say something that the page must have too. */
  record Note(String words) implements Command {}

  /** A question has its answer: list its failure or its warnings. */
  record Settle(Question question) implements Command {}

  /** A cell of the table has another state. */
  record Fill(RecoveryCell cell) implements Command {}

  /** The results so far have changed. */
  record Save() implements Command {}

  /** All copies are removed, and nothing is left to do. */
  record Finish() implements Command {}
}
