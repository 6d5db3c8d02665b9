package dev.ordeal.search;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.recovery.table.TableProgress;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.search.explorer.CoveragePlan;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.FailureStore;
import dev.ordeal.search.explorer.Finding;
import dev.ordeal.search.explorer.SystemProbe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Hears of a {@link ClusterSearch} as it goes, from several threads. */
public interface SearchProgress {
  default void say(String words) {}

  /** Called when the search turns to other work than trials, such as {@code shrinking}. */
  default void working(String activity) {}

  /** Hears what a trial that takes long is doing. */
  default void inTrial(String phase) {}

  /** Hears how long the present work should go on. */
  default void endsIn(Duration time) {}

  /** Returns how long the caller has prepared the search. */
  default Duration preparation() {
    return Duration.ZERO;
  }

  /** Called when one run has shown a failure that needs a second. */
  default void suspected(FailureEntry suspect) {
    say(
        "suspected: "
            + suspect.diagnoses().stream().map(Diagnosis::title).findFirst().orElse(suspect.words())
            + "\nagain:  "
            + suspect.command());
  }

  default void learned(SystemProbe probe, ExplorationSpace space) {}

  /** Called about once a second while trials run. */
  default void progress(ExplorationProgress progress, FailureStore failures) {}

  /** Called before each {@link #progress} of a search that has a plan. */
  default void planned(CoveragePlan.Status status) {}

  /** Called when a cell of the recovery table gets another state. */
  default void filled(RecoveryCell cell) {}

  /** Called about once a second in a search of real copies. */
  default void copiesAt(TableProgress progress) {}

  /** Called once for each failure of a stack, as soon as it is understood. */
  default void understood(Diagnosis failure, boolean isConfirmed) {}

  /**
   * Hears which notes of the page need not be printed, since nearly every search has them. Each
   * call replaces the last.
   */
  default void usualNotes(Set<String> notes) {}

  /** Called as soon as a failure is on disk. */
  default void seen(Failure failure, List<String> drawn, Path directory, String command) {}

  /** Called when a failure is shrunk and still new. */
  default void shrunk(
      Finding finding, FailureStore.Kept kept, ExplorationSpace space, String command) {}

  /** Called whenever the page has been written. Calls never overlap. */
  default void saved(SearchPage page) {}

  /** A trial has ended; may be called from any thread. */
  default void ran(TrialPlan plan) {}
}
