package dev.ordeal.report.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The contradiction between transactions and their isolation level: what the level promises, a
 * diagram of the transactions, and a sentence for each step of the proof.
 *
 * @param promise what the level promises
 * @param lanes the transactions by process and time; null if there are too many to draw
 * @param rows the transactions as a table, with the faults in force
 * @param steps why each transaction comes before the next
 * @param conclusion why that is impossible, or empty
 * @param name the name of the anomaly in the literature
 */
record TransactionsView(
    String promise,
    Diagram lanes,
    List<AffectedOperations.Row> rows,
    List<String> steps,
    String conclusion,
    String name) {
  private static final int DRAWN_MAX = 8;

  /** Reads the contradiction of the verdict; returns null if there is none. */
  static TransactionsView of(ReportData report) {
    JsonNode story = report.find("story", JsonNode::isObject);
    if (!story.isObject()) {
      return null;
    }
    List<String> steps = new ArrayList<>();
    story.path("steps").forEach(step -> steps.add(step.asString("")));
    List<AffectedOperations.Row> rows = rows(report, story.path("transactions"));
    return new TransactionsView(
        story.path("promise").asString(""),
        lanes(rows),
        rows,
        steps,
        story.path("conclusion").asString(""),
        report.find("contradiction", JsonNode::isObject).path("type").asString(""));
  }

  private static List<AffectedOperations.Row> rows(ReportData report, JsonNode deeds) {
    List<AffectedOperations.Row> rows = new ArrayList<>();
    for (JsonNode involved : report.involved()) {
      ReportedOperation transaction =
          ReportedOperation.of(involved).labelled(deeds.path(rows.size()).asString(""));
      rows.add(
          new AffectedOperations.Row(
              involved.path("role").asString(""),
              "",
              transaction,
              AffectedOperations.faults(report, transaction)));
    }
    return rows;
  }

  private static Diagram lanes(List<AffectedOperations.Row> rows) {
    List<ReportedOperation> transactions = new ArrayList<>();
    for (AffectedOperations.Row row : rows) {
      transactions.add(row.operation().labelled(row.role() + ": " + row.operation().label()));
    }
    if (transactions.isEmpty() || transactions.size() > DRAWN_MAX) {
      return null;
    }
    transactions.sort(Comparator.comparingLong(ReportedOperation::callIndex));
    // The layout marks one operation as wrong. Here none is: they only contradict one another.
    ReportedOperation none = transactions.get(0).labelled("");
    return DiagramLayout.of(
            none, transactions, List.of(), new EvenScale(none, transactions, List.of()))
        .withoutError();
  }
}
