package dev.ordeal.harness.cli;

import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.FailureEntry.State;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.report.search.SearchRecord;
import java.util.ArrayList;
import java.util.List;

/** The lines with which a search ends on the terminal. */
final class FailureTable {
  private FailureTable() {}

  static String of(SearchPage page) {
    return of(page, page.search().notes(), List.of());
  }

  /** The same with only these notes, and a summary above the paths. */
  static String of(SearchPage page, List<String> notes, List<String> summary) {
    SearchRecord search = page.search();
    List<String> lines = new ArrayList<>();
    if (!search.recovery().isEmpty()) {
      RecoveryTable recovery = new RecoveryTable(search.recovery());
      lines.add("\n" + text(recovery));
      lines.addAll(recovery.remarks());
    }
    if (!search.failures().isEmpty()) {
      TextTable table = new TextTable("<state", "<failure", ">trials", "<needs", "<scenario");
      for (FailureEntry each : search.failures()) {
        table.row(
            each.state().word(),
            each.name(),
            Long.toString(each.trials()),
            each.needs(),
            each.state() != State.NEW
                ? each.file()
                : each.scenario().isEmpty() ? "none" : each.fileName());
      }
      lines.add("\n" + table);
    }
    search.failures().stream()
        .filter(each -> each.state() != State.NEW && each.state() != State.KNOWN)
        .forEach(each -> lines.add(each.file() + ": " + each.words()));
    notes.forEach(each -> lines.add("note: " + each));
    lines.addAll(summary);
    if (search.count(State.NEW) > 0) {
      lines.add(
          search
              .acceptCommand(page.directory())
              .map(command -> "to accept: " + command)
              .orElse("scenarios: " + page.directory().path().resolve(SearchRecord.NEW)));
    }
    lines.add("page: " + page.path());
    return String.join("\n", lines);
  }

  private static TextTable text(RecoveryTable recovery) {
    List<List<String>> rows = recovery.rows();
    TextTable table = new TextTable(rows.get(0).stream().map("<"::concat).toArray(String[]::new));
    rows.stream().skip(1).forEach(row -> table.row(row.toArray(String[]::new)));
    return table;
  }
}
