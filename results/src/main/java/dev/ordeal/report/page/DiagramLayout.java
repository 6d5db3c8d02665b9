package dev.ordeal.report.page;

import dev.ordeal.report.Quantities;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Arranges the parts of a {@link Diagram} on a scale so that no labels overlap. */
final class DiagramLayout {
  private static final double BAR_WIDTH_MIN = 3;
  private static final double LANE_GAP = 12;
  private static final double LABEL_HEIGHT = 16;
  private static final double AXIS_HEIGHT = 24;
  private static final double TICK_WIDTH = 66;

  private final ReportedOperation error;
  private final List<ReportedOperation> operations;
  private final List<LinearizationPoint> points;
  private final DiagramScale scale;
  private final List<Diagram.Lane> lanes = new ArrayList<>();
  private final List<Diagram.Bar> bars = new ArrayList<>();
  private final List<Diagram.Strip> strips = new ArrayList<>();
  private final Map<ReportedOperation, Double> middles = new LinkedHashMap<>();
  private double y = LANE_GAP / 2;

  private DiagramLayout(
      ReportedOperation error,
      List<ReportedOperation> operations,
      List<LinearizationPoint> points,
      DiagramScale scale) {
    this.error = error;
    this.operations = operations;
    this.points = points;
    this.scale = scale;
  }

  /**
   * Returns the diagram.
   *
   * @param error the operation without a valid linearization point
   * @param operations all operations to show, with the error, in order of their calls
   * @param points the linearization points in their order, also of operations that are not shown
   */
  static Diagram of(
      ReportedOperation error,
      List<ReportedOperation> operations,
      List<LinearizationPoint> points,
      DiagramScale scale) {
    DiagramLayout layout = new DiagramLayout(error, operations, points, scale);
    layout.lanes();
    layout.states();
    return layout.done();
  }

  private Diagram done() {
    double from = inside(scale.call(error));
    return new Diagram(
        rounded(scale.width()),
        rounded(y + AXIS_HEIGHT),
        lanes,
        bars,
        points.stream()
            .filter(point -> middles.containsKey(point.operation()))
            .map(point -> inside(scale.point(point)) + "," + middles.get(point.operation()))
            .collect(Collectors.joining(" ")),
        strips,
        ticks(),
        rounded(y),
        from,
        rounded(Math.max(BAR_WIDTH_MIN, inside(scale.end(error)) - from)));
  }

  private double inside(double x) {
    return rounded(Math.min(Math.max(x, 0), scale.width()));
  }

  private static double rounded(double pixels) {
    return Math.round(pixels * 10) / 10.0;
  }

  private void lanes() {
    Map<String, List<ReportedOperation>> processes = new LinkedHashMap<>();
    for (ReportedOperation operation : operations) {
      processes.computeIfAbsent(operation.process(), key -> new ArrayList<>()).add(operation);
    }
    processes.values().forEach(this::lane);
  }

  /** Adds a lane; labels that do not fit into their bars get rows above them. */
  private void lane(List<ReportedOperation> lane) {
    List<Double> rowEnds = new ArrayList<>();
    int[] rows = new int[lane.size()];
    for (int i = 0; i < rows.length; i++) {
      if (Double.isNaN(labelInside(lane.get(i)))) {
        rows[i] = row(rowEnds, labelAbove(lane.get(i)), labelWidth(lane.get(i)));
      }
    }
    y += rowEnds.size() * LABEL_HEIGHT;
    for (int i = 0; i < rows.length; i++) {
      bar(lane.get(i), rows[i]);
    }
    lanes.add(Diagram.Lane.of(lane.get(0), rounded(y)));
    y += Diagram.BAR_HEIGHT + LANE_GAP;
  }

  /** Returns the lowest row above the bars, from 1, in which a label has room. */
  private static int row(List<Double> rowEnds, double x, double width) {
    int row = 0;
    while (row < rowEnds.size() && rowEnds.get(row) > x) {
      row++;
    }
    if (row == rowEnds.size()) {
      rowEnds.add(0.0);
    }
    rowEnds.set(row, x + width);
    return row + 1;
  }

  private double labelWidth(ReportedOperation operation) {
    return Diagram.labelWidth(operation, operation.equals(error));
  }

  private double labelAbove(ReportedOperation operation) {
    return Math.min(inside(scale.call(operation)), scale.width() - labelWidth(operation));
  }

  /** Returns where a label fits into its bar, beside the linearization point, or NaN. */
  private double labelInside(ReportedOperation operation) {
    double from = inside(scale.call(operation));
    double to = inside(scale.end(operation));
    double width = labelWidth(operation);
    Double point = point(operation);
    if (to - from >= width - 1 && (point == null || point - from >= width - 1)) {
      return from + Diagram.PADDING;
    }
    return point != null && to - point >= width - 1
        ? point + Diagram.POINT_RADIUS + Diagram.PADDING
        : Double.NaN;
  }

  private Double point(ReportedOperation operation) {
    for (LinearizationPoint point : points) {
      if (point.operation().equals(operation)) {
        return inside(scale.point(point));
      }
    }
    return null;
  }

  private void bar(ReportedOperation operation, int row) {
    double from = inside(scale.call(operation));
    double to = inside(scale.end(operation));
    boolean inside = row == 0;
    middles.put(operation, rounded(y + Diagram.BAR_HEIGHT / 2));
    bars.add(
        new Diagram.Bar(
            operation.equals(error) ? "error" : operation.tone(),
            from,
            rounded(y),
            rounded(Math.max(BAR_WIDTH_MIN, to - from)),
            Diagram.label(operation, operation.equals(error)),
            rounded(inside ? labelInside(operation) : labelAbove(operation)),
            rounded(inside ? y + 15 : y - 5 - (row - 1) * LABEL_HEIGHT),
            inside,
            point(operation),
            operation.details() + transition(operation)));
  }

  private String transition(ReportedOperation operation) {
    return points.stream()
        .filter(point -> point.operation().equals(operation))
        .map(point ->
            "\nLinearization point: " + Quantities.time(point.nanos()) + ", " + point.transition())
        .findFirst()
        .orElse("");
  }

  /** Adds the state of the object between the linearization points. */
  private void states() {
    if (points.isEmpty()) {
      return;
    }
    List<Diagram.Stretch> stretches = new ArrayList<>();
    double from = 0;
    String state = points.get(0).before();
    for (LinearizationPoint point : points) {
      if (!point.after().equals(state)) {
        double to = inside(scale.point(point));
        add(stretches, from, to, state);
        from = to;
        state = point.after();
      }
    }
    add(stretches, from, inside(scale.end(error)), state);
    strips.add(new Diagram.Strip("state", "state", rounded(y), stretches));
    y += Diagram.STRIP_HEIGHT + 4;
  }

  private static void add(List<Diagram.Stretch> stretches, double from, double to, String state) {
    if (to > from) {
      stretches.add(
          new Diagram.Stretch(
              from,
              rounded(to - from),
              "state",
              Diagram.fitting(state, to - from),
              "State: " + state));
    }
  }

  /** Returns the labels of the axis for which there is room. */
  private List<Diagram.Tick> ticks() {
    List<Diagram.Tick> ticks = new ArrayList<>();
    for (long nanos : scale.ticks()) {
      double x = inside(scale.at(nanos));
      boolean free = ticks.stream().allMatch(tick -> Math.abs(tick.x() - x) >= TICK_WIDTH);
      if (free && x >= TICK_WIDTH / 2 && x <= scale.width() - TICK_WIDTH / 2) {
        ticks.add(new Diagram.Tick(x, Quantities.time(nanos)));
      }
    }
    return ticks;
  }
}
