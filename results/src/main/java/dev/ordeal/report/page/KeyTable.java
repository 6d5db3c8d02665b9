package dev.ordeal.report.page;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.report.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The verdict on each key, with the invalid keys first and the valid ones last.
 *
 * @param rows all keys
 */
record KeyTable(List<Row> rows) {
  static final int ROWS_MAX = 200;

  /** The row of one key; a dash stands for a figure that the verdict does not have. */
  record Row(
      String name,
      String verdict,
      String reason,
      String operations,
      String indeterminate,
      String time) {
    private int rank() {
      return switch (verdict) {
        case "invalid" -> 0;
        case "valid" -> 2;
        default -> 1;
      };
    }
  }

  static KeyTable of(ReportData report) {
    List<Row> rows = new ArrayList<>();
    for (JsonNode key : report.find("keys", keys -> keys.isArray() && !keys.isEmpty())) {
      String millis = count(key.path("millis"));
      rows.add(
          new Row(
              key.path("key").isString() ? key.path("key").asString("") : "single object",
              key.path("verdict").asString("unknown"),
              key.path("reason").asString(""),
              count(key.path("operations")),
              count(key.path("indeterminate")),
              millis.equals(Quantities.NONE) ? millis : millis + " ms"));
    }
    rows.sort(Comparator.comparingInt(Row::rank));
    return new KeyTable(rows);
  }

  private static String count(JsonNode number) {
    return number.isNumber() ? Phrases.number(number.asLong(0)) : Quantities.NONE;
  }

  List<Row> shown() {
    return rows.subList(0, Math.min(ROWS_MAX, rows.size()));
  }

  String summary() {
    long invalid = rows.stream().filter(row -> row.rank() == 0).count();
    long valid = rows.stream().filter(row -> row.rank() == 2).count();
    if (valid == rows.size()) {
      return valid == 1 ? "The key is valid." : "All " + Phrases.number(valid) + " keys are valid.";
    }
    return Phrases.number(invalid)
        + " invalid, "
        + Phrases.number(rows.size() - invalid - valid)
        + " unknown, "
        + Phrases.number(valid)
        + " valid.";
  }
}
