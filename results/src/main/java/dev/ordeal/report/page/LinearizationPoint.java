package dev.ordeal.report.page;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The moment at which an operation takes effect in one valid order, as {@code verdict.json} states
 * it.
 *
 * @param operation the operation
 * @param index the index of the event that the point follows
 * @param nanos the time of that event, in nanoseconds since the trial began
 * @param before the state before the operation, in words
 * @param after the state after the operation, in words
 */
record LinearizationPoint(
    ReportedOperation operation, long index, long nanos, String before, String after) {

  /** Reads the points of a counterexample in their order. */
  static List<LinearizationPoint> all(JsonNode counterexample) {
    List<LinearizationPoint> points = new ArrayList<>();
    for (JsonNode place : counterexample.path("places")) {
      points.add(
          new LinearizationPoint(
              ReportedOperation.of(place),
              place.path("point").asLong(-1),
              place.path("pointTime").asLong(0),
              place.path("before").asString("?"),
              place.path("after").asString("?")));
    }
    return List.copyOf(points);
  }

  boolean changesState() {
    return !before.equals(after);
  }

  /** Returns the state before and after, or the one state if the operation leaves it unchanged. */
  String transition() {
    return changesState() ? before + " → " + after : before;
  }
}
