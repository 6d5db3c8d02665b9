package dev.ordeal.search;

import dev.ordeal.harness.TrialException;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.CallRow;
import dev.ordeal.report.search.Connection;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.OverlapRow;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.report.search.Tried;
import dev.ordeal.report.secret.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Holds the folder and the warnings of a search, and writes its page. */
final class PageKeeper {
  /** Writes the record and the page of a search. */
  interface Pages {
    void write(SearchPage page) throws IOException;
  }

  /** What each search has. The table is empty for a cluster. */
  record Findings(
      String subject,
      List<FailureEntry> failures,
      Tried tried,
      List<String> notes,
      List<RecoveryCell> cells,
      Optional<String> failedStart) {}

  /** What only a simulated search has. */
  record OfSimulator(List<Connection> connections, List<SearchRecord.Phase> phases) {
    static final OfSimulator NONE = new OfSimulator(List.of(), List.of());
  }

  /** What only a search of real copies has. */
  record OfRequests(
      List<CallRow> calls, String whyNoCalls, List<OverlapRow> overlaps, List<String> untried) {
    static final OfRequests NONE = new OfRequests(List.of(), "", List.of(), List.of());
  }

  /** Whether a search has ended, and with which errors. */
  record State(boolean hasEnded, List<String> errors) {
    static final State RUNNING = new State(false, List.of());

    /** A search that was interrupted has not ended, and has no error. */
    static State after(Exception error, boolean isInterrupted) {
      return isInterrupted
              || (error instanceof TrialException trial
                  && trial.kind() == TrialException.Kind.INTERRUPTED)
          ? RUNNING
          : new State(true, List.of(Secrets.masked(String.valueOf(error.getMessage()))));
    }
  }

  private final SearchPlan plan;
  private final SearchProgress progress;
  private final Pages pages;
  private final LongSupplier elapsedNanos;
  private final RunDirectory directory;
  private final WarningList warnings;

  PageKeeper(SearchPlan plan, SearchProgress progress, Pages pages, LongSupplier elapsedNanos)
      throws IOException {
    this.plan = plan;
    this.progress = progress;
    this.pages = pages;
    this.elapsedNanos = elapsedNanos;
    directory = plan.createDirectory();
    warnings = new WarningList(plan, directory, progress);
  }

  RunDirectory directory() {
    return directory;
  }

  WarningList warnings() {
    return warnings;
  }

  SearchPage save(State state, Findings found, OfSimulator simulated, OfRequests requests)
      throws IOException {
    SearchPage page =
        new SearchPage(
            new SearchRecord(
                plan.name(),
                plan.commands().search(),
                plan.known().map(Path::toString).orElse(""),
                state.hasEnded(),
                elapsedNanos.getAsLong() / 1_000_000,
                found.failures(),
                found.tried(),
                state.errors(),
                found.notes(),
                found.cells(),
                found.subject(),
                simulated.connections(),
                simulated.phases(),
                found.failedStart().orElse(""),
                requests.calls(),
                warnings.entries(),
                requests.whyNoCalls(),
                requests.overlaps(),
                requests.untried()),
            directory);
    pages.write(page);
    progress.saved(page);
    return page;
  }
}
