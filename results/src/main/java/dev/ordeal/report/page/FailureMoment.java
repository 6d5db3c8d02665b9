package dev.ordeal.report.page;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * When a trial failed, and which operations prove it.
 *
 * @param nanos when the wrong answer came or an invariant was broken; else the end of the trial
 * @param lastGoodNanos the call time of the first operation that proves the failure. If there is
 *     none, the call time of the last successful operation before an invariant was broken, or else
 *     0
 * @param wrong the operation with the wrong answer
 * @param roles the first operations that prove the failure, each with its role
 */
record FailureMoment(
    long nanos,
    long lastGoodNanos,
    Optional<ReportedOperation> wrong,
    Map<ReportedOperation, String> roles) {
  private static final int OPERATIONS_MAX = 8;

  /** Reads the moment from the verdict of a trial with a history. */
  static FailureMoment of(ReportData report) {
    Map<ReportedOperation, String> roles = new LinkedHashMap<>();
    Optional<ReportedOperation> wrong = Optional.ofNullable(report.firstError());
    wrong.ifPresent(each -> roles.put(each, "wrong"));
    for (JsonNode json : report.involved()) {
      ReportedOperation each = ReportedOperation.of(json);
      if (roles.size() < OPERATIONS_MAX || roles.containsKey(each)) {
        roles.put(each, json.path("role").asString("involved"));
      }
    }
    if (wrong.isEmpty()) {
      return report
          .events()
          .broken()
          .map(each ->
              new FailureMoment(each.nanos(), lastSuccess(report, each.nanos()), wrong, roles))
          .orElseGet(() -> new FailureMoment(end(report), 0, wrong, roles));
    }
    long lastGood =
        roles.keySet().stream().mapToLong(ReportedOperation::callNanos).min().orElseThrow();
    JsonNode answer = report.counterexample().path("unplaced").path("result");
    for (LinearizationPoint point : LinearizationPoint.all(report.counterexample())) {
      if (point.changesState() && answer.isValueNode() && point.after().equals(answer.toString())) {
        roles.putIfAbsent(point.operation(), "old value");
      }
    }
    // The add of a lost element is not itself wrong: the loss shows only at the end of the trial.
    boolean isAnswer = roles.get(wrong.get()).equals("wrong") || report.counterexample().isObject();
    return isAnswer
        ? new FailureMoment(end(wrong.get()), lastGood, wrong, roles)
        : new FailureMoment(report.history().endNanos(), lastGood, Optional.empty(), roles);
  }

  /**
   * Returns when the trial ended. Without operations, it may go on long after the last event of its
   * history.
   */
  private static long end(ReportData report) {
    long[] end = {report.history().endNanos()};
    if (report.history().operations().size() == 0) {
      report.eachLogLine(line -> end[0] = Math.max(end[0], line.nanos()));
    }
    return end[0];
  }

  private static long end(ReportedOperation operation) {
    return operation.returned() ? operation.returnNanos() : operation.callNanos();
  }

  private static long lastSuccess(ReportData report, long failedAt) {
    long[] last = {Math.min(0, failedAt)};
    ClientOperation.each(
        report,
        each -> {
          if (each.succeeded() && each.completion().orElseThrow().time() < failedAt) {
            last[0] = Math.max(last[0], each.call().time());
          }
        });
    return last[0];
  }
}
