package dev.ordeal.harness.cli;

import dev.ordeal.harness.cli.RecoveryText.Kind;
import dev.ordeal.recovery.table.TableProgress;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.search.explorer.CoveragePlan;
import dev.ordeal.search.explorer.ExplorationProgress;
import dev.ordeal.search.explorer.Heartbeat;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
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

  private static final int MOST_FINDINGS = 5;

  /** The cells of real copies are printed as they fill, so a log needs fewer signs of life. */
  private static final Duration QUIET_OF_COPIES = Duration.ofMinutes(2);

  /** How many lines of a status follow its first. They hold the longest cause that is quoted. */
  private static final int MOST_CONTINUED = 6;

  private static final long TICK_MILLIS = 1_000;
  private static final long SECOND = 1_000_000_000L;

  private final LiveLine line;
  private final boolean json;
  private final Heartbeat heartbeat;
  private final Timer ticker = new Timer("ordeal-progress", /* isDaemon= */ true);
  private RecoveryTable table = new RecoveryTable(List.of());
  private List<String> findings = List.of();
  private Optional<TableProgress> copies = Optional.empty();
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
    copies.ifPresentOrElse(this::drawCopies, this::drawTrials);
  }

  private void drawCopies(TableProgress progress) {
    String status =
        (table.cells().isEmpty()
                ? ""
                : "%d of %d cells, ".formatted(table.tried(), table.cells().size()))
            + progress.left().map(range -> range.words() + ": ").orElse("")
            + progress.activity();
    heartbeat.setStatus(status);
    if (isLive() && !isClosed) {
      List<String> below = new ArrayList<>(findings);
      progress
          .pending()
          .forEach(each -> below.add(Kind.SUSPECTED.heading(each.title(), line.terminal())));
      List<String> lines = new ArrayList<>();
      // The columns that have not begun are left out where they would push others out of view.
      List<String> all = RecoveryText.filling(table, progress.running(), line.terminal());
      (all.size() <= MOST_ROWS ? all : RecoveryText.table(table, line.terminal()))
          .stream().limit(MOST_ROWS).forEach(lines::add);
      below.stream().limit(MOST_FINDINGS).forEach(lines::add);
      long seconds = (System.nanoTime() - sinceNanos) / SECOND;
      lines.addAll(wrapped("%d:%02d  %s".formatted(seconds / 60, seconds % 60, status)));
      line.show(lines);
    }
  }

  /** An error ends with its cause, so a status that is too long loses its middle. */
  private List<String> wrapped(String status) {
    List<String> lines = Layout.ofCopies(line.terminal()).sentences(status).lines().toList();
    if (lines.size() <= 1 + MOST_CONTINUED) {
      return lines;
    }
    return Stream.concat(
            Stream.of(lines.getFirst() + " …"), lines.stream().skip(lines.size() - MOST_CONTINUED))
        .toList();
  }

  private void drawTrials() {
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
                  RecoveryText.table(table, line.terminal()).stream().limit(MOST_ROWS),
                  wrapped(
                      "%s%s, %s s"
                          .formatted(
                              rest.map(time -> time + ": ").orElse(""),
                              status,
                              (now - sinceNanos) / SECOND))
                      .stream())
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
    table = recovery;
  }

  /** Hears the table and the findings so far. */
  synchronized void results(SearchRecord search) {
    table(new RecoveryTable(search.recovery()));
    findings =
        Stream.concat(
                headings(
                    Kind.FAILED,
                    search.failures().stream().filter(each -> each.state().failsBuild())),
                headings(Kind.WARNING, search.warnings().stream()))
            .toList();
  }

  private Stream<String> headings(Kind kind, Stream<FailureEntry> entries) {
    Set<String> groups = new HashSet<>();
    return entries
        .flatMap(each -> each.diagnoses().stream())
        .filter(each -> groups.add(each.group()))
        .map(each -> kind.heading(each.title(), line.terminal()));
  }

  synchronized void copiesAt(TableProgress progress) {
    heartbeat.setQuiet(QUIET_OF_COPIES);
    copies = Optional.of(progress);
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
