package dev.ordeal.report.page;

import dev.ordeal.report.FaultWindow;
import dev.ordeal.report.Quantities;
import dev.ordeal.report.log.LogLine;
import dev.ordeal.report.log.LogLine.Level;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.DeflaterOutputStream;

/**
 * The lines of all nodes, the faults and the operations, on the trial's clock. If there are too
 * many lines, it keeps those nearest to the failure.
 */
final class MergedLog implements Consumer<LogLine> {
  /**
   * The resolution of log times. A heal is dated this much earlier, so that it precedes the lines
   * that it causes.
   */
  static final long ROUNDING_NANOS = 1_000;

  /** Keeps the page small enough for a browser. */
  private static final int LINES_MAX = 120_000;

  /**
   * The size limit of the compressed log, so that a page with the log in Base64 stays below 5 MB.
   */
  private static final int PACKED_MAX = 2_700_000;

  /** When lines are dropped, a line after the failure counts as this many times farther from it. */
  private static final int AFTERWARDS = 10;

  private final long failedAt;
  private List<LogLine> lines = new ArrayList<>();
  private long leftOut;

  MergedLog(long failedAt) {
    this.failedAt = failedAt;
  }

  @Override
  public void accept(LogLine line) {
    lines.add(line);
    if (lines.size() == 2 * LINES_MAX) {
      keep(LINES_MAX);
    }
  }

  /** Adds the faults of a story, and the operations of its trial. */
  void add(Story story, ReportData report) {
    long last = Long.MIN_VALUE;
    for (Story.Row row : story.all()) {
      if (row.kind() == Story.Kind.FAULT || row.kind() == Story.Kind.HEAL) {
        last = Math.max(last, row.nanos() - (row.kind() == Story.Kind.HEAL ? ROUNDING_NANOS : 0));
        fault(last, row.words());
      }
    }
    long perOperation =
        report.history().endNanos() / Math.max(1, report.history().operations().size());
    ClientOperation.each(
        report,
        each -> {
          long nanos = each.completion().orElse(each.call()).time();
          if (distance(nanos) / Math.max(1, perOperation) < LINES_MAX / 10) {
            accept(new LogLine(nanos, each.node(), Level.CLIENT, "", each.outcome(), ""));
          }
        });
  }

  /** Adds a fault of a trial without a story. */
  void add(FaultWindow fault) {
    fault(fault.beginNanos(), FaultWords.begin(fault, Map.of()));
    if (fault.healBeginNanos() != FaultWindow.NEVER) {
      fault(fault.healBeginNanos() - ROUNDING_NANOS, FaultWords.end(fault));
    }
  }

  private void fault(long nanos, String words) {
    accept(new LogLine(nanos, "", Level.FAULT, "", words, ""));
  }

  private long distance(long nanos) {
    return nanos <= failedAt ? failedAt - nanos : AFTERWARDS * (nanos - failedAt);
  }

  private void keep(int most) {
    if (lines.size() > most) {
      long farthest =
          lines.stream().mapToLong(line -> distance(line.nanos())).sorted().toArray()[most];
      int before = lines.size();
      List<LogLine> kept = new ArrayList<>(lines);
      kept.removeIf(line -> distance(line.nanos()) > farthest);
      // Many lines may have the same time.
      lines = new ArrayList<>(kept.subList(Math.max(0, kept.size() - most), kept.size()));
      leftOut += before - lines.size();
    }
  }

  /** Returns the lines in order of time; those of one file and time stay in their order. */
  List<LogLine> lines() {
    keep(LINES_MAX);
    lines.sort(Comparator.comparingLong(LogLine::nanos));
    return lines;
  }

  long leftOut() {
    return leftOut;
  }

  /** Returns the nodes that have written a line. */
  List<String> nodes() {
    return lines.stream()
        .filter(line -> line.level() != Level.FAULT && line.level() != Level.CLIENT)
        .map(LogLine::node)
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the compressed lines for the page's script, after dropping lines until they fit. */
  String packed() {
    byte[] packed = pack();
    while (packed.length > PACKED_MAX) {
      keep((int) (0.95 * lines.size() * PACKED_MAX / packed.length));
      packed = pack();
    }
    return Base64.getEncoder().encodeToString(packed);
  }

  /**
   * Compresses the lines, each as: microseconds since the previous line, node, level, thread, text
   * and further lines.
   */
  private byte[] pack() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    StringBuilder text = new StringBuilder();
    long before = 0;
    for (LogLine line : lines()) {
      long micros = Math.floorDiv(line.nanos(), 1_000);
      text.append(micros - before);
      for (String field :
          List.of(line.node(), line.level().name(), line.thread(), line.text(), line.more())) {
        text.append('\1').append(PageOutput.visible(field));
      }
      text.append('\2');
      before = micros;
    }
    try (OutputStream out = new DeflaterOutputStream(bytes)) {
      out.write(text.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Returns the lines of a period as text. Each begins with time, node and level, for grep. */
  String text(long fromNanos, long toNanos) {
    int width = lines.stream().mapToInt(line -> line.node().length()).max().orElse(1);
    StringBuilder text = new StringBuilder();
    for (LogLine line : lines()) {
      if (line.nanos() >= fromNanos && line.nanos() <= toNanos) {
        String node = line.node().isEmpty() ? "-" : line.node();
        String head =
            String.format(
                Locale.ROOT,
                "%10s %-" + Math.max(1, width) + "s %-6s ",
                Quantities.time(line.nanos()),
                node,
                line.level());
        String thread = line.thread().isEmpty() ? "" : "  [" + line.thread() + "]";
        text.append(head).append(line.text()).append(thread).append('\n');
        line.more().lines().forEach(more -> text.append(head).append(more).append('\n'));
      }
    }
    return PageOutput.visible(text.toString());
  }
}
