package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.report.search.RecoveryCell;
import java.util.List;
import java.util.Optional;

/** What the {@link TableMachine} asks for. */
public sealed interface Command {
  /**
   * Start a fresh copy.
   *
   * @param faults all faults that it may get
   * @param firstStart the job that must start it, which is then its only one
   */
  record Launch(Copy copy, Setup setup, List<WalkStep> faults, Optional<Job.Trial> firstStart)
      implements Command {}

  /** A command for a copy that has been launched. */
  sealed interface ToCopy extends Command {
    Copy copy();
  }

  record Run(Copy copy, Job job) implements ToCopy {}

  record GrantTurn(Copy copy) implements ToCopy {}

  /** What other copies have found out: how the first has started, and which service is stuck. */
  record Hints(Copy copy, Optional<Baseline> first, Optional<String> stuck) implements ToCopy {}

  /** End its trial where it is, and remove it. */
  record End(Copy copy) implements ToCopy {}

  /**
   * Find how many copies can run.
   *
   * @param isOfStart whether the first is still starting, so that its size is not final
   */
  record Measure(Setup setup, boolean isOfStart) implements Command {}

  /** Say when this time has come, at which a copy may get its turn. */
  record WakeAt(long nanos) implements Command {}

  record Say(String words) implements Command {}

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
