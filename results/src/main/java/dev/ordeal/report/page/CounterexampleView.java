package dev.ordeal.report.page;

import dev.ordeal.report.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The explanation of a history that is not linearizable: the operation without a valid
 * linearization point, and the operations that contradict it.
 *
 * @param key the key, or empty if the explanation names it
 * @param words the explanation, or empty
 * @param states the possible states just before that operation returned
 * @param even the diagram of the deciding operations, evenly spaced; null without any operation
 * @param toScale the diagram of all operations near in time; null if the history has no times
 * @param notInEven the number of operations that the first diagram leaves out
 * @param notToScale the number of operations beyond the edges of the second diagram
 * @param rows the operations as a table
 * @param leftOut the number of further operations, which only {@code verdict.json} lists
 */
record CounterexampleView(
    String key,
    String words,
    List<State> states,
    Diagram even,
    Diagram toScale,
    int notInEven,
    int notToScale,
    List<Row> rows,
    int leftOut) {

  private static final int OPERATIONS_MAX = 48;

  /** More operations than this make the first diagram hard to read. */
  private static final int DECIDING_MAX = 14;

  /**
   * A possible state.
   *
   * @param refusal why the operation was impossible in this state, or empty if that is obvious
   */
  record State(String state, String refusal) {}

  /**
   * An operation.
   *
   * @param role its part in the violation, such as {@code newer write}, or empty
   * @param error whether it has no valid linearization point
   * @param point its linearization point, or an empty text
   * @param transition the state before and after it, or an empty text
   */
  record Row(
      ReportedOperation operation, String role, boolean error, String point, String transition) {}

  /** Reads the first counterexample of the verdict; returns null if there is none. */
  static CounterexampleView of(ReportData report) {
    JsonNode json = report.counterexample();
    if (!json.isObject()) {
      return null;
    }
    String words = json.path("words").asString("");
    String key = json.path("key").isString() ? json.path("key").asString("") : "";
    if (words.toLowerCase(Locale.ROOT).contains("key " + key.toLowerCase(Locale.ROOT))) {
      key = "";
    }
    List<State> states = new ArrayList<>();
    json.path("possibleStates").forEach(state -> states.add(state(state)));
    return json.path("unplaced").isObject()
        ? new Operations(report, report.firstError()).view(key, words, states)
        : new CounterexampleView(key, words, states, null, null, 0, 0, List.of(), 0);
  }

  /** Returns whether the legend needs an entry for this CSS class of bars. */
  boolean shows(String tone) {
    return rows.stream().anyMatch(row -> !row.error() && row.operation().tone().equals(tone));
  }

  private static State state(JsonNode json) {
    if (!json.isObject() || !json.has("state")) {
      return new State(json.isString() ? json.asString("") : json.toString(), "");
    }
    String state = json.path("state").asString("");
    String refusal = json.path("refusal").asString("");
    return new State(state, refusal.endsWith("held " + state) ? "" : refusal);
  }

  /** Selects the operations for each diagram. */
  private static final class Operations {
    private final ReportedOperation error;
    private final Map<ReportedOperation, String> roles = new LinkedHashMap<>();
    private final List<LinearizationPoint> points;

    Operations(ReportData report, ReportedOperation error) {
      this.error = error;
      roles.put(error, "");
      for (JsonNode involved : report.involved()) {
        roles.put(ReportedOperation.of(involved), involved.path("role").asString(""));
      }
      JsonNode json = report.counterexample();
      json.path("around").forEach(around -> roles.putIfAbsent(ReportedOperation.of(around), ""));
      points = LinearizationPoint.all(json);
    }

    CounterexampleView view(String key, String words, List<State> states) {
      List<ReportedOperation> all = nearest(List.copyOf(roles.keySet()), OPERATIONS_MAX);
      List<ReportedOperation> deciding =
          nearest(all.stream().filter(this::isDeciding).toList(), DECIDING_MAX);
      TrueScale scale = TrueScale.around(error, all);
      List<ReportedOperation> visible = all.stream().filter(scale::shows).toList();
      List<LinearizationPoint> decidingPoints = pointsOf(deciding);
      return new CounterexampleView(
          key,
          words,
          states,
          DiagramLayout.of(
              error, deciding, decidingPoints, new EvenScale(error, deciding, decidingPoints)),
          all.stream().allMatch(each -> each.callNanos() == 0)
              ? null
              : DiagramLayout.of(error, visible, points, scale),
          all.size() - deciding.size(),
          all.size() - visible.size(),
          all.stream().map(this::row).toList(),
          roles.size() - all.size());
    }

    /** Returns the operations nearest in time to the error, with the error, in order of calls. */
    private List<ReportedOperation> nearest(List<ReportedOperation> operations, int max) {
      return operations.stream()
          .sorted(
              Comparator.comparing((ReportedOperation each) -> !each.equals(error))
                  .thenComparing(each -> roles.get(each).isEmpty())
                  .thenComparingLong(each -> Math.abs(each.callNanos() - error.callNanos())))
          .limit(max)
          .sorted(
              Comparator.comparingLong(ReportedOperation::callNanos)
                  .thenComparingLong(ReportedOperation::callIndex))
          .toList();
    }

    /**
     * Returns whether an operation belongs into the first diagram: it has a role, changes the
     * state, or shows the first state. Verdicts of older versions state no roles; for these, all
     * concurrent operations belong there.
     */
    private boolean isDeciding(ReportedOperation operation) {
      if (operation.equals(error) || !roles.get(operation).isEmpty()) {
        return true;
      }
      Optional<LinearizationPoint> point = point(operation);
      if (point.isPresent()) {
        return point.get().changesState() || point.get().equals(points.get(0));
      }
      boolean roleless = roles.values().stream().allMatch(String::isEmpty);
      return roleless && !operation.type().equals("fail");
    }

    private Optional<LinearizationPoint> point(ReportedOperation operation) {
      return points.stream().filter(point -> point.operation().equals(operation)).findFirst();
    }

    private List<LinearizationPoint> pointsOf(List<ReportedOperation> operations) {
      return points.stream().filter(point -> operations.contains(point.operation())).toList();
    }

    private Row row(ReportedOperation operation) {
      boolean isError = operation.equals(error);
      Optional<LinearizationPoint> point = point(operation);
      return new Row(
          operation,
          roles.get(operation),
          isError,
          isError ? "none" : point.map(each -> Quantities.time(each.nanos())).orElse(""),
          point.map(LinearizationPoint::transition).orElse(""));
    }
  }
}
