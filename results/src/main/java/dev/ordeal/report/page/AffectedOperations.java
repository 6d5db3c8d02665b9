package dev.ordeal.report.page;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.report.FaultWindow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The operations that prove a violation for which there is no counterexample diagram, such as the
 * adds of lost elements.
 *
 * @param rows the first operations
 * @param leftOut the number of further operations; {@code verdict.json} may list them
 */
record AffectedOperations(List<Row> rows, long leftOut) {
  private static final int ROWS_MAX = 200;

  /** A fault this soon after an operation may undo it. */
  private static final long SOON_NANOS = 1_000_000_000L;

  /**
   * An operation.
   *
   * @param role what it has to do with the violation, such as {@code lost}
   * @param key the key, or empty
   * @param faults which faults were in force while it ran, or began soon after
   */
  record Row(String role, String key, ReportedOperation operation, String faults) {}

  /** Reads the operations; returns null if there are none, or if they are drawn. */
  static AffectedOperations of(ReportData report) {
    JsonNode involved = report.involved();
    boolean drawn =
        report.counterexample().isObject() || report.find("story", JsonNode::isObject).isObject();
    if (!involved.isArray() || drawn) {
      return null;
    }
    List<Row> rows = new ArrayList<>();
    for (JsonNode json : involved) {
      if (rows.size() < ROWS_MAX) {
        ReportedOperation operation = ReportedOperation.of(json);
        rows.add(
            new Row(
                json.path("role").asString(""),
                json.path("key").asString(""),
                operation,
                faults(report, operation)));
      }
    }
    long all = report.find("involvedOperations", JsonNode::isNumber).asLong(rows.size());
    return new AffectedOperations(rows, all - rows.size());
  }

  /** Returns which faults were in force while an operation ran, or began soon after. */
  static String faults(ReportData report, ReportedOperation operation) {
    if (report.history() == null) {
      return "";
    }
    List<String> faults = new ArrayList<>();
    for (FaultWindow fault : report.history().faults()) {
      if (fault.beginNanos() <= operation.returnNanos()
          && operation.callNanos() <= fault.endNanos(report.history().endNanos())) {
        faults.add(fault.fault());
      }
    }
    if (!faults.isEmpty()) {
      return "during " + String.join(" and ", faults);
    }
    return report.history().faults().stream()
        .filter(fault -> fault.beginNanos() > operation.returnNanos())
        .filter(fault -> fault.beginNanos() - operation.returnNanos() < SOON_NANOS)
        .findFirst()
        .map(fault -> "within 1 s before " + fault.fault())
        .orElse("without a fault");
  }

  /** Returns, for example, {@code Lost: 9 during kill, 3 without a fault.} */
  String summary() {
    String role = rows.get(0).role();
    Map<String, Integer> counts = new LinkedHashMap<>();
    rows.stream()
        .filter(row -> row.role().equals(role) && !row.faults().isEmpty())
        .forEach(row -> counts.merge(row.faults(), 1, Integer::sum));
    List<String> words = new ArrayList<>();
    counts.forEach((faults, count) -> words.add(Phrases.number(count) + " " + faults));
    if (words.isEmpty()) {
      return "";
    }
    String counted =
        leftOut == 0 ? "" : " (in the first " + Phrases.number(rows.size()) + " operations)";
    return Phrases.capitalized(role) + counted + ": " + String.join(", ", words) + ".";
  }
}
