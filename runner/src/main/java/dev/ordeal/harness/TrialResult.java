package dev.ordeal.harness;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.Trace;
import dev.ordeal.history.History;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.report.RecordedHistory;
import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * The result of a trial: the verdict and everything needed to understand and repeat it.
 *
 * @param plan the plan, including the seed
 * @param run the directory with all files of the run
 * @param violations the first violation of each invariant of the target
 * @param verdict the verdict
 * @param remarks what weakens the verdict, in words: processes that ended by themselves, nodes that
 *     were not ready at the end, final reads without an answer
 * @param trace identifies the whole course of a simulated trial
 */
public record TrialResult(
    TrialPlan plan,
    RunDirectory run,
    List<ObservedViolation> violations,
    Verdict verdict,
    List<String> remarks,
    Optional<Trace> trace) {

  /**
   * Reads the whole recorded history, anew each time.
   *
   * @throws UncheckedIOException if its file cannot be read any more
   */
  public History history() {
    try {
      return JsonlHistory.read(run.history());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Reads the faults of the history and the times of its operations, but not their values.
   *
   * @throws UncheckedIOException if the file cannot be read any more
   */
  public RecordedHistory times() {
    try {
      return RecordedHistory.read(run.history(), event -> {});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns a summary for people: verdict, seed, the command that repeats the trial, and the
   * report.
   */
  public String account() {
    return FailureMessage.of(this);
  }
}
