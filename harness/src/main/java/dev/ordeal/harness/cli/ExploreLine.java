package dev.ordeal.harness.cli;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.explore.Coverage;
import dev.ordeal.harness.explore.CoveragePlan;
import dev.ordeal.harness.explore.ExplorationProgress;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Shows the progress of an exploration: on a terminal in one line that is updated every second,
 * otherwise with a new line every ten seconds.
 */
final class ExploreLine {
  private static final long EVERY_NANOS = 10_000_000_000L;
  private static final double HOUR_NANOS = 3_600e9;

  private final LiveLine line;
  private long printedAt;
  private String ofPlan = "";

  private ExploreLine(LiveLine line) {
    this.line = line;
  }

  static ExploreLine on(PrintWriter out) {
    return new ExploreLine(LiveLine.on(out));
  }

  void planned(CoveragePlan.Status status) {
    ofPlan = status.percent() + " % of the plan, ";
  }

  void show(ExplorationProgress progress) {
    boolean due = progress.nanos() < printedAt || progress.nanos() - printedAt >= EVERY_NANOS;
    if (due || line.terminal().present()) {
      line.show(ofPlan + words(progress));
      printedAt = progress.nanos();
    }
  }

  /** Clears the line before other output. */
  void clear() {
    line.clear();
    printedAt = 0;
  }

  /** Says in one line what was covered; only walks have faults at events. */
  static Optional<String> covered(ExplorationProgress progress) {
    Coverage coverage = progress.coverage();
    if (coverage.walks() + coverage.undecided() == 0) {
      return Optional.empty();
    }
    String trials =
        "covered: %s, %s of them walks, %s without a verdict"
            .formatted(
                Phrases.count(progress.seeds(), "trial"), coverage.walks(), coverage.undecided());
    return Optional.of(
        coverage.struck().isEmpty() && coverage.spared().isEmpty()
            ? trials
            : "%s; kinds of events with a fault: %s; without: %s (--json names them)"
                .formatted(trials, byAction(coverage.struck()), byAction(coverage.spared())));
  }

  private static String byAction(Set<String> kinds) {
    Map<String, Integer> counts = new TreeMap<>();
    kinds.forEach(kind -> counts.merge(kind.split(" ", 3)[1], 1, Integer::sum));
    return counts.isEmpty()
        ? "none"
        : counts.entrySet().stream()
            .map(each -> each.getValue() + " " + each.getKey())
            .collect(Collectors.joining(", "));
  }

  static String words(ExplorationProgress progress) {
    return String.format(
        Locale.ROOT,
        "%d seed%s, %.2f simulated hours (%.0f x real time), %.0f events/s, %d states, %d failed",
        progress.seeds(),
        progress.seeds() == 1 ? "" : "s",
        progress.simulatedNanos() / HOUR_NANOS,
        progress.timesRealTime(),
        progress.eventsPerSecond(),
        progress.states(),
        progress.failed());
  }
}
