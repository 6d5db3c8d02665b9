package dev.ordeal.report.page;

import dev.ordeal.report.CompletionKind;
import dev.ordeal.report.RecordedHistory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The data that the scripts of the timeline draw, as JSON. Times are seconds since the trial began.
 *
 * @param end the end of the trial
 * @param levels the operations of each interval at several resolutions, the coarsest first
 * @param faults the faults
 * @param leaders the leaders over time, or null
 * @param affected the operations that prove a violation without a counterexample, or null
 * @param error the first error, or null
 */
record TimelineData(
    double end,
    List<Level> levels,
    List<Fault> faults,
    Leaders leaders,
    Lines affected,
    FirstError error) {

  /**
   * The approximate number of intervals at each resolution; the script shows the finest that fits.
   */
  private static final List<Integer> RESOLUTIONS = List.of(200, 800, 3200);

  private static final long STEP_NANOS_MIN = 10_000_000L;

  /** Keeps the page small when the cluster never settles. */
  private static final int LEADER_CHANGES_MAX = 20_000;

  /**
   * The completed operations of each interval, and the latency of successful ones.
   *
   * @param step the length of an interval in seconds
   * @param p50 the median latency of each interval in microseconds, or 0
   */
  record Level(
      double step,
      List<Long> ok,
      List<Long> mismatch,
      List<Long> fail,
      List<Long> info,
      List<Long> p50,
      List<Long> p95,
      List<Long> p99) {}

  /** A fault from the beginning of its injection to the end of its healing. */
  record Fault(
      String title,
      String fault,
      String what,
      double begin,
      double end,
      String injection,
      String healing,
      boolean observed,
      List<String> seen) {}

  /**
   * The number of groups that each node led.
   *
   * @param at the times of the changes
   * @param counts for each change the groups of each node
   */
  record Leaders(List<String> nodes, int groups, List<Double> at, List<long[]> counts) {}

  /** The affected operations of all nodes. */
  record Lines(List<String> nodes, List<Line> all) {}

  /** An operation, with the index of its node. */
  record Line(double at, int node, boolean bad, String words) {}

  /** The operation without a valid linearization point. */
  record FirstError(double begin, double end, String process) {}

  static TimelineData of(ReportData report) {
    RecordedHistory history = report.history();
    TreeSet<Long> steps = new TreeSet<>();
    for (int intervals : RESOLUTIONS) {
      steps.add(IntervalSeries.niceStep(Math.max(STEP_NANOS_MIN, history.endNanos() / intervals)));
    }
    return new TimelineData(
        seconds(history.endNanos()),
        steps.descendingSet().stream().map(step -> level(history, step)).toList(),
        FaultRow.first(history.faults()).stream()
            .map(fault -> fault(fault, history.endNanos()))
            .toList(),
        leaders(report),
        affected(AffectedOperations.of(report)),
        error(report.firstError(), history.endNanos()));
  }

  private static double seconds(long nanos) {
    return nanos / 1e9;
  }

  private static Level level(RecordedHistory history, long step) {
    IntervalSeries series = IntervalSeries.of(history.operations(), history.endNanos(), step);
    Map<CompletionKind, long[]> counts = series.counts();
    List<long[]> latencies = series.quantileMicros();
    return new Level(
        seconds(step),
        list(counts.get(CompletionKind.OK)),
        list(counts.get(CompletionKind.REFUSED)),
        list(counts.get(CompletionKind.FAIL)),
        list(counts.get(CompletionKind.INFO)),
        list(latencies.get(0)),
        list(latencies.get(1)),
        list(latencies.get(2)));
  }

  private static List<Long> list(long[] values) {
    return Arrays.stream(values).boxed().toList();
  }

  private static Fault fault(FaultRow fault, long trialEnd) {
    return new Fault(
        PageOutput.visible(fault.title()),
        PageOutput.visible(fault.window().fault()),
        PageOutput.visible(fault.description()),
        seconds(fault.window().beginNanos()),
        seconds(fault.window().endNanos(trialEnd)),
        PageOutput.visible(fault.injection()),
        PageOutput.visible(fault.healing()),
        fault.window().installing().installed(),
        visible(fault.observations().stream().map(FaultRow.Observation::toString).toList()));
  }

  private static Leaders leaders(ReportData report) {
    List<TrialEvents.Leadership> changes = report.events().leaderships();
    if (changes.isEmpty()) {
      return null;
    }
    TreeSet<String> nodes = new TreeSet<>();
    report.trial().path("nodes").forEach(node -> nodes.add(report.names().of(node.asString(""))));
    TreeSet<String> groups = new TreeSet<>();
    for (TrialEvents.Leadership change : changes) {
      nodes.addAll(change.leaders().values());
      groups.addAll(change.leaders().keySet());
    }
    List<Double> at = new ArrayList<>();
    List<long[]> counts = new ArrayList<>();
    for (TrialEvents.Leadership change :
        changes.subList(0, Math.min(LEADER_CHANGES_MAX, changes.size()))) {
      at.add(seconds(change.nanos()));
      counts.add(nodes.stream().mapToLong(change::groupsOf).toArray());
    }
    return new Leaders(visible(nodes), Math.max(1, groups.size()), at, counts);
  }

  private static Lines affected(AffectedOperations affected) {
    if (affected == null) {
      return null;
    }
    List<AffectedOperations.Row> rows = affected.rows();
    List<String> nodes =
        rows.stream().map(row -> row.operation().node()).distinct().sorted().toList();
    return new Lines(
        visible(nodes),
        rows.stream()
            .map(row ->
                new Line(
                    seconds(row.operation().callNanos()),
                    nodes.indexOf(row.operation().node()),
                    true,
                    PageOutput.visible(row.role() + ": " + row.operation().label())))
            .toList());
  }

  private static FirstError error(ReportedOperation operation, long trialEnd) {
    return operation == null
        ? null
        : new FirstError(
            seconds(operation.callNanos()),
            seconds(Math.min(operation.returnNanos(), trialEnd)),
            PageOutput.visible(operation.process()));
  }

  private static List<String> visible(Iterable<String> texts) {
    List<String> visible = new ArrayList<>();
    texts.forEach(text -> visible.add(PageOutput.visible(text)));
    return visible;
  }
}
