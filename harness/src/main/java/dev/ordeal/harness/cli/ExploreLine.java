package dev.ordeal.harness.cli;

import dev.ordeal.harness.explore.CoveragePlan;
import dev.ordeal.harness.explore.ExplorationProgress;
import dev.ordeal.harness.explore.Heartbeat;
import dev.ordeal.report.search.RecoveryTable;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Timer;
import java.util.TimerTask;
import java.util.stream.Stream;

/**
 * The status of a search. A terminal shows it in place, below the recovery table so far. Elsewhere
 * it is a {@link Heartbeat}, which goes to standard error beside JSON. Thread-safe.
 */
final class ExploreLine implements AutoCloseable {
  /** Lines that have scrolled out of the window cannot be erased. */
  private static final int MOST_ROWS = 16;

  private static final long TICK_MILLIS = 1_000;
  private static final long SECOND = 1_000_000_000L;

  private final LiveLine line;
  private final boolean json;
  private final Heartbeat heartbeat;
  private final Timer ticker = new Timer("ordeal-progress", /* isDaemon= */ true);
  private List<String> table = List.of();
  private String work = "preparing the system";
  private String ofPlan = "";
  private Optional<String> phase = Optional.empty();
  private long sinceNanos = System.nanoTime();
  private OptionalLong endNanos = OptionalLong.empty();
  private boolean isClosed;

  ExploreLine(PrintWriter out, PrintWriter err, boolean json) {
    this(LiveLine.on(out), err, json);
  }

  ExploreLine(LiveLine line, PrintWriter err, boolean json) {
    this.json = json;
    this.line = line;
    heartbeat = Heartbeat.start(work, isLive() ? words -> {} : json ? err::println : line::show);
    ticker.schedule(
        new TimerTask() {
          @Override
          public void run() {
            draw();
          }
        },
        TICK_MILLIS,
        TICK_MILLIS);
  }

  boolean isLive() {
    return !json && line.terminal().present();
  }

  synchronized void draw() {
    long now = System.nanoTime();
    long left = (endNanos.orElse(now) - now) / SECOND;
    String status = work + phase.map("; "::concat).orElse("");
    Optional<String> rest =
        left <= 0
            ? Optional.empty()
            : Optional.of((left < 120 ? left + " s" : left / 60 + " min") + " left");
    heartbeat.setStatus(status + rest.map("; "::concat).orElse(""));
    if (isLive() && !isClosed) {
      line.show(
          Stream.concat(
                  table.stream().limit(MOST_ROWS),
                  Stream.of(
                      "%s%s, %s s"
                          .formatted(
                              rest.map(time -> time + ": ").orElse(""),
                              status,
                              (now - sinceNanos) / SECOND)))
              .toList());
    }
  }

  synchronized void planned(CoveragePlan.Status plan) {
    ofPlan = ", " + plan.percent() + " % of the plan";
  }

  synchronized void working(String activity) {
    if (!activity.equals(work)) {
      work = activity;
      phase = Optional.empty();
      sinceNanos = System.nanoTime();
    }
  }

  synchronized void inTrial(String doing) {
    phase = Optional.of(doing);
  }

  synchronized void endsIn(Duration time) {
    endNanos = OptionalLong.of(System.nanoTime() + time.toNanos());
  }

  synchronized void table(RecoveryTable recovery) {
    table = RecoveryText.table(recovery, line.terminal());
  }

  synchronized void show(ExplorationProgress progress) {
    working(progress.status() + (progress.seeds() == 0 ? "" : ofPlan));
  }

  /** Prints a line that stays. */
  synchronized void say(String words) {
    heartbeat.postpone();
    line.say(words);
  }

  /** Clears the status before other output. */
  synchronized void clear() {
    if (!json) {
      heartbeat.postpone();
      line.clear();
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    ticker.cancel();
    heartbeat.close();
    clear();
  }
}
