package dev.ordeal.harness.cli;

import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.CallTable;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.FailureEntry.State;
import dev.ordeal.report.search.OverlapTable;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.report.search.SearchRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The lines with which a search ends on the terminal. */
final class FailureTable {
  private FailureTable() {}

  static String of(SearchPage page) {
    return of(page, page.search().notes(), List.of(), Layout.plain());
  }

  /** The same with only these notes, and a summary above the paths. */
  static String of(SearchPage page, List<String> notes, List<String> summary, Layout layout) {
    SearchRecord search = page.search();
    List<String> lines = new ArrayList<>();
    if (!search.recovery().isEmpty()) {
      RecoveryTable recovery = new RecoveryTable(search.recovery());
      lines.addAll(RecoveryText.table(recovery, layout.terminal()));
      recovery.remarks().forEach(each -> lines.add(layout.sentences(each)));
    }
    if (!search.calls().isEmpty()) {
      CallTable calls = new CallTable(search.calls());
      lines.add(layout.sentences("\ncalls  " + calls.summary()));
      calls.remarks(search.recovery()).forEach(each -> lines.add(layout.sentences(each)));
    }
    if (!search.overlaps().isEmpty()) {
      OverlapTable overlaps = new OverlapTable(search.overlaps());
      lines.add(
          layout.sentences(
              (search.calls().isEmpty() ? "\n" : "") + "overlaps  " + overlaps.summary()));
      overlaps.remarks().forEach(each -> lines.add(layout.sentences(each)));
    }
    if (!search.failedStart().isEmpty()) {
      lines.add(layout.sentences(search.failedStart()));
    }
    List<FailureEntry> plain =
        search.failures().stream()
            .filter(each ->
                each.state() != State.SUSPECTED
                    && (each.state() != State.NEW || each.diagnoses().isEmpty()))
            .toList();
    if (!plain.isEmpty()) {
      TextTable table = new TextTable("<state", "<failure", ">trials", "<needs", "<scenario");
      for (FailureEntry each : plain) {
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
        .forEach(each ->
            lines.add(
                each.state() == State.SUSPECTED
                    ? "suspected, and not confirmed: %s\nagain:  %s"
                        .formatted(each.words(), each.command())
                    : each.file() + ": " + each.words()));
    notes.forEach(each -> lines.add(layout.note(each)));
    lines.addAll(diagnoses(page, layout));
    for (FailureEntry each : search.warnings()) {
      lines.addAll(
          RecoveryText.warning(
              each.diagnoses().get(0),
              List.of(new Diagnosis.Line("again", each.command())),
              layout.terminal()));
    }
    lines.addAll(summary);
    if (search.count(State.NEW) > 0 && (!plain.isEmpty() || !search.known().isEmpty())) {
      lines.add(
          search
              .acceptCommand(page.directory())
              .map(command -> "to accept: " + command)
              .orElse("scenarios: " + page.directory().path().resolve(SearchRecord.NEW)));
    }
    lines.add("page: " + page.path());
    return String.join("\n", lines);
  }

  /** Describes each new failure of a stack once, however many cells show it. */
  private static List<String> diagnoses(SearchPage page, Layout layout) {
    Set<String> told = new HashSet<>();
    List<String> lines = new ArrayList<>();
    for (FailureEntry each : page.search().failures()) {
      for (Diagnosis diagnosis : each.diagnoses()) {
        if (each.state().failsBuild() && told.add(diagnosis.group())) {
          Path run = page.directory().path().resolve(each.run()).normalize();
          lines.addAll(
              RecoveryText.failure(
                  layout.isOfCopies() ? withCells(diagnosis, page.search()) : diagnosis,
                  List.of(new Diagnosis.Line("report", run.resolve("report.html").toString())),
                  layout.terminal()));
        }
      }
    }
    return lines;
  }

  private static Diagnosis withCells(Diagnosis cause, SearchRecord search) {
    List<String> cells =
        search.recovery().stream()
            .filter(cell ->
                cell.diagnoses().stream().anyMatch(own -> own.group().equals(cause.group())))
            .map(cell -> cell.service() + ", " + cell.fault())
            .toList();
    return cells.size() < 2
        ? cause
        : cause.with(new Diagnosis.Line("cells", String.join("; ", cells)));
  }
}
