package dev.ordeal.report.page;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.report.Quantities;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The head of the report: the verdict and its reason, as {@code verdict.json} states them.
 *
 * @param verdict {@code valid}, {@code invalid}, {@code unknown}, or {@code none} without a verdict
 * @param headline the first sentence of the reason
 * @param reason the rest of the reason, or its beginning if it is long
 * @param wholeReason the whole rest if it is long, or empty
 * @param checker the checker, its engine and how much it checked
 */
record VerdictHeader(
    String verdict, String headline, String reason, String wholeReason, String checker) {
  private static final int REASON_LENGTH_MAX = 420;

  static VerdictHeader of(ReportData report) {
    JsonNode json = report.verdict();
    String word = json.path("verdict").asString("");
    if (!word.equals("valid") && !word.equals("invalid") && !word.equals("unknown")) {
      String missing =
          "verdict.json contains no verdict. To judge the recorded history, run ordeal check.";
      return new VerdictHeader("none", missing, "", "", checker(json));
    }
    String reason = json.path("reason").asString("");
    String headline = json.path("headline").asString("");
    // Verdicts of older versions have no headline.
    if (headline.isEmpty() || !reason.startsWith(headline)) {
      headline = reason.isBlank() ? "The checker gave no reason." : beginning(reason);
    }
    String rest = reason.substring(Math.min(headline.length(), reason.length())).strip();
    return rest.length() <= REASON_LENGTH_MAX
        ? new VerdictHeader(word, headline, rest, "", checker(json))
        : new VerdictHeader(word, headline, beginning(rest) + " …", rest, checker(json));
  }

  String title() {
    return switch (verdict) {
      case "valid" -> "Valid";
      case "invalid" -> "Invalid";
      case "unknown" -> "Unknown";
      default -> "No verdict";
    };
  }

  /** Returns a text up to its last sentence that is short enough, or else to a word. */
  private static String beginning(String text) {
    if (text.length() <= REASON_LENGTH_MAX) {
      return text;
    }
    int sentence = text.lastIndexOf(". ", REASON_LENGTH_MAX);
    int word = text.lastIndexOf(' ', REASON_LENGTH_MAX);
    return text.substring(0, sentence > 0 ? sentence + 1 : word > 0 ? word : REASON_LENGTH_MAX);
  }

  private static String checker(JsonNode json) {
    List<String> parts = new ArrayList<>();
    add(parts, "Checker: ", json.path("checker"));
    add(parts, "model: ", json.path("model"));
    add(parts, "engine: ", json.path("engine"));
    add(parts, "failed cas: ", json.path("failedCas"));
    if (parts.isEmpty()) {
      return "";
    }
    if (json.path("operations").isNumber()) {
      parts.add(Phrases.count(json.path("operations").asLong(0), "operation"));
    }
    if (json.path("indeterminate").asLong(0) > 0) {
      parts.add(Phrases.number(json.path("indeterminate").asLong(0)) + " with unknown outcome");
    }
    if (json.path("millis").isNumber()) {
      parts.add("checked in " + Quantities.duration(json.path("millis").asLong(0) * 1_000_000));
    }
    return String.join(" · ", parts);
  }

  private static void add(List<String> parts, String label, JsonNode value) {
    if (value.isString()) {
      parts.add(label + value.asString(""));
    }
  }
}
