package dev.ordeal.report.page;

import java.util.List;

/**
 * The diagram of a counterexample: a lane with bars for each process and, below them, the state of
 * the object. All lengths are pixels.
 *
 * @param width the width of the time axis
 * @param height the height with the axis
 * @param lanes the processes, from top to bottom
 * @param bars the operations
 * @param line the linearization points in their order, as the points of an SVG polyline
 * @param strips the rows below the lanes
 * @param ticks the labels of the axis
 * @param axis the height above the axis
 * @param errorFrom where the operation without a linearization point begins
 * @param errorWidth its width
 */
record Diagram(
    double width,
    double height,
    List<Lane> lanes,
    List<Bar> bars,
    String line,
    List<Strip> strips,
    List<Tick> ticks,
    double axis,
    double errorFrom,
    double errorWidth) {

  static final double CHARACTER_WIDTH = 7.3;
  static final double BAR_HEIGHT = 22;
  static final double STRIP_HEIGHT = 20;
  static final double POINT_RADIUS = 4;
  static final double PADDING = 5;

  /** The characters that fit beside a lane. */
  private static final int NAME_LENGTH_MAX = 9;

  /** A process and the node that it asked. */
  record Lane(String process, String node, double y) {
    static Lane of(ReportedOperation operation, double y) {
      String process = operation.process();
      String name = process.length() < 2 ? "process " + process : "proc " + process;
      return new Lane(shortened(name), shortened(operation.node()), y);
    }

    private static String shortened(String name) {
      return name.length() <= NAME_LENGTH_MAX ? name : name.substring(0, NAME_LENGTH_MAX - 1) + "…";
    }
  }

  /**
   * An operation from its call to its return.
   *
   * @param tone its CSS class
   * @param labelX the left edge of the label
   * @param labelY the base line of the label
   * @param inside whether the label lies in the bar
   * @param point the linearization point, or null
   */
  record Bar(
      String tone,
      double x,
      double y,
      double width,
      String label,
      double labelX,
      double labelY,
      boolean inside,
      Double point,
      String details) {}

  /** A row below the lanes with what held from when to when. */
  record Strip(String name, String tone, double y, List<Stretch> stretches) {}

  /**
   * A stretch of a row.
   *
   * @param tone its CSS class
   * @param label as much of the text as fits
   * @param details the whole text
   */
  record Stretch(double x, double width, String tone, String label, String details) {}

  /** A label of the axis. */
  record Tick(double x, String label) {}

  /** Returns a copy that marks no operation as the wrong one. */
  Diagram withoutError() {
    return new Diagram(width, height, lanes, bars, line, strips, ticks, axis, 0, 0);
  }

  static double textWidth(String text) {
    return text.length() * CHARACTER_WIDTH;
  }

  /** Returns the room that the label of a bar needs within it, beside a linearization point. */
  static double labelWidth(ReportedOperation operation, boolean error) {
    return textWidth(label(operation, error)) + 2 * PADDING + POINT_RADIUS;
  }

  static String label(ReportedOperation operation, boolean error) {
    return error ? "✗ " + operation.label() : operation.label();
  }

  /** Returns the beginning of a text that fits into a width, or nothing if hardly any would. */
  static String fitting(String text, double width) {
    int room = (int) ((width - PADDING) / CHARACTER_WIDTH);
    if (text.length() <= room) {
      return text;
    }
    return room < 3 ? "" : text.substring(0, room - 1) + "…";
  }
}
