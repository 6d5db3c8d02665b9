package dev.ordeal.harness.cli;

import dev.ordeal.harness.explore.CoveragePlan;
import dev.ordeal.harness.explore.ExplorationProgress;
import dev.ordeal.harness.explore.Heartbeat;
import java.io.PrintWriter;

/**
 * The {@link Heartbeat} of a search. On a terminal, it also updates the count of trials in place.
 * Beside JSON, it goes to standard error. Thread-safe.
 */
final class ExploreLine implements AutoCloseable {
  private final LiveLine line;
  private final boolean json;
  private final Heartbeat heartbeat;
  private volatile String ofPlan = "";

  ExploreLine(PrintWriter out, PrintWriter err, boolean json) {
    this.json = json;
    line = LiveLine.on(out);
    heartbeat = Heartbeat.start("still preparing the system", json ? err::println : line::show);
  }

  void planned(CoveragePlan.Status plan) {
    ofPlan = ", " + plan.percent() + " % of the plan";
  }

  void working(String activity) {
    heartbeat.setStatus("still " + activity);
  }

  void show(ExplorationProgress progress) {
    heartbeat.setStatus(progress.status() + (progress.seeds() == 0 ? "" : ofPlan));
    if (!json && line.terminal().present()) {
      heartbeat.print();
    }
  }

  /** Clears the line before other output. */
  void clear() {
    if (!json) {
      heartbeat.postpone();
      line.clear();
    }
  }

  @Override
  public void close() {
    heartbeat.close();
    clear();
  }
}
