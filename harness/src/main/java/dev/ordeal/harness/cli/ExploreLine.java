package dev.ordeal.harness.cli;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.explore.CoveragePlan;
import dev.ordeal.harness.explore.ExplorationProgress;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Shows what a search is doing after every ten seconds without output. On a terminal, it also
 * updates the count of trials in place. Thread-safe.
 */
final class ExploreLine {
  private static final long QUIET_NANOS = 10_000_000_000L;

  private final LiveLine line;
  private final LongSupplier clock;
  private final long startNanos;
  private long printedNanos;
  private String status = "still preparing the system";
  private String ofPlan = "";

  ExploreLine(LiveLine line, LongSupplier clock) {
    this.line = line;
    this.clock = clock;
    startNanos = clock.getAsLong();
    printedNanos = startNanos;
  }

  static ExploreLine on(PrintWriter out) {
    return new ExploreLine(LiveLine.on(out), System::nanoTime);
  }

  synchronized void planned(CoveragePlan.Status plan) {
    ofPlan = ", " + plan.percent() + " % of the plan";
  }

  synchronized void working(String activity) {
    status = "still " + activity;
  }

  synchronized void show(ExplorationProgress progress) {
    status =
        progress.seeds() == 0
            ? "still in the first trial"
            : "%s, %s failed%s"
                .formatted(Phrases.count(progress.seeds(), "trial"), progress.failed(), ofPlan);
    if (line.terminal().present()) {
      print();
    } else {
      showIfQuiet();
    }
  }

  synchronized void showIfQuiet() {
    if (clock.getAsLong() - printedNanos >= QUIET_NANOS) {
      print();
    }
  }

  private void print() {
    printedNanos = clock.getAsLong();
    line.show(
        "after %s s: %s"
            .formatted(Duration.ofNanos(printedNanos - startNanos).toSeconds(), status));
  }

  /** Clears the line before other output. */
  synchronized void clear() {
    line.clear();
    printedNanos = clock.getAsLong();
  }
}
