package dev.ordeal.harness.serve;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Linearizability;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.invariant.FittingChecker;
import dev.ordeal.history.Histories;
import dev.ordeal.history.History;
import dev.ordeal.history.ReadOptions;
import dev.ordeal.model.ModelDetection;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.page.HistoryReport;
import dev.ordeal.report.page.StoredFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Draws the report of a run that has none: of Jepsen, or of a trial that was interrupted. It judges
 * the history like {@code ordeal check} and writes nothing into the store.
 */
final class DrawnReport {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private DrawnReport() {}

  /** Returns the history of a run, if it has one. */
  static Optional<Path> history(RunDirectory run) {
    return Stream.of(run.history(), run.jepsenHistory())
        .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
        .findFirst();
  }

  /** Returns the report; one at a time, because a large history needs much memory. */
  static synchronized Optional<Response> of(RunDirectory run) throws IOException {
    Optional<Path> file = history(run);
    if (file.isEmpty()) {
      return Optional.empty();
    }
    History history = Histories.read(file.get(), ReadOptions.DETECT);
    Verdict verdict = verdict(history);
    String page =
        StoredFailure.missedBy(verdict, file.get())
            .map(StoredFailure::report)
            .orElseGet(() -> HistoryReport.of(file.get(), history, verdict))
            .html();
    return Optional.of(
        Response.bytes(200, "text/html; charset=utf-8", page)
            .with("Content-Security-Policy", StoredFile.PAGE_POLICY));
  }

  private static Verdict verdict(History history) {
    try {
      return new Linearizability(ModelDetection.of(history)).check(history, new Budget(TIMEOUT));
    } catch (IllegalArgumentException e) {
      // No model fits these operations; the page then shows them without a verdict.
      return new Verdict.Unknown(
          "No verdict: "
              + FittingChecker.of(history.calls())
                  .map(FittingChecker::advice)
                  .orElse(e.getMessage())
              + ".");
    }
  }
}
