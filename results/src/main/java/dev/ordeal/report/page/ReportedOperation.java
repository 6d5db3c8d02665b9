package dev.ordeal.report.page;

import dev.ordeal.report.FaultWindow;
import dev.ordeal.report.Quantities;
import tools.jackson.databind.JsonNode;

/**
 * An operation of a counterexample in {@code verdict.json}. Times are nanoseconds since the trial
 * began.
 *
 * @param process the client
 * @param node the node that the client asked, or empty
 * @param label the operation and its result, for example {@code read → 3}
 * @param type {@code ok}, {@code fail}, {@code info}, or {@code open}
 * @param callIndex the index of the invocation in the history, or -1
 * @param callNanos the time of the invocation
 * @param returnIndex the index of the completion in the history, or -1
 * @param returnNanos the time of the completion, or {@link FaultWindow#NEVER}
 * @param error the reason of a failure or timeout, or empty
 */
record ReportedOperation(
    String process,
    String node,
    String label,
    String type,
    long callIndex,
    long callNanos,
    long returnIndex,
    long returnNanos,
    String error) {

  private static final int VALUE_LENGTH_MAX = 32;
  private static final int FUNCTION_LENGTH_MAX = 64;

  static ReportedOperation of(JsonNode json) {
    JsonNode returned = json.path("returnTime");
    JsonNode type = json.path("type");
    return new ReportedOperation(
        json.path("process").asString("?"),
        json.path("node").asString(""),
        label(json),
        type.isString() ? type.asString("") : "open",
        json.path("call").asLong(-1),
        json.path("callTime").asLong(0),
        json.path("return").asLong(-1),
        returned.isNumber() ? returned.asLong(0) : FaultWindow.NEVER,
        json.path("error").asString(""));
  }

  /** Returns a copy with another label. */
  ReportedOperation labelled(String other) {
    return new ReportedOperation(
        process, node, other, type, callIndex, callNanos, returnIndex, returnNanos, error);
  }

  private static String label(JsonNode json) {
    String f = shortened(json.path("f").asString("?"), FUNCTION_LENGTH_MAX);
    JsonNode value = json.path("value");
    JsonNode result = json.path("result");
    boolean ok = json.path("type").asString("").equals("ok");
    String what;
    if (f.equals("read")) {
      what = "read" + (ok ? " → " + word(result.isMissingNode() ? value : result) : "");
    } else if (f.equals("cas") && value.isArray() && value.size() == 2) {
      what = "cas " + word(value.get(0)) + "→" + word(value.get(1));
    } else {
      boolean answered = ok && !result.isNull() && !result.isMissingNode() && !result.equals(value);
      what = f + argument(value) + (answered ? " → " + word(result) : "");
    }
    return switch (json.path("type").asString("")) {
      case "ok" -> what;
      case "fail" -> what + " failed";
      default -> what + " ?";
    };
  }

  private static String argument(JsonNode value) {
    return value.isNull() || value.isMissingNode() ? "" : " " + word(value);
  }

  private static String word(JsonNode value) {
    return shortened(value.isMissingNode() ? "null" : value.toString(), VALUE_LENGTH_MAX);
  }

  private static String shortened(String text, int lengthMax) {
    return text.codePointCount(0, text.length()) <= lengthMax
        ? text
        : text.substring(0, text.offsetByCodePoints(0, lengthMax)) + "…";
  }

  boolean returned() {
    return returnNanos != FaultWindow.NEVER;
  }

  /** Returns the CSS class of its bar: anything but ok and fail has an unknown outcome. */
  String tone() {
    return type.equals("ok") || type.equals("fail") ? type : "info";
  }

  /** Returns all that is known, for a tool tip. */
  String details() {
    return "Process "
        + process
        + (node.isEmpty() ? "" : " on " + node)
        + ": "
        + label
        + " ("
        + type
        + ")\n"
        + Quantities.time(callNanos)
        + (returned() ? " – " + Quantities.time(returnNanos) : ", not completed")
        + (error.isEmpty() ? "" : "\n" + error);
  }
}
