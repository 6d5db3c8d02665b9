package dev.ordeal.harness.nightly;

import dev.ordeal.report.Quantities;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.report.search.SearchRecord;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes a nightly run as Markdown, for the summary page of a CI job. */
final class NightSummary {
  /** CI systems limit summaries to one megabyte; index.html contains everything. */
  private static final int ROWS_MAX = 200;

  private NightSummary() {}

  static String of(NightResult night) {
    StringBuilder out = new StringBuilder();
    out.append("## ").append(text(night.plan().file().name())).append(": ");
    out.append(text(night.summary())).append("\n\n");
    if (night.interrupted()) {
      out.append("**The nightly run was interrupted.** Only these trials finished.\n\n");
    }
    night.searches().forEach(each -> recovery(out, each.search()));
    out.append("Seed `").append(night.plan().seed()).append("`, shard ");
    out.append(night.plan().shard()).append(", started ").append(night.started()).append(", ");
    out.append(Quantities.duration(night.wallNanos())).append(" of a time budget of ");
    out.append(Quantities.duration(night.plan().file().budget().toNanos())).append(".\n");
    failures(out, night);
    night.searches().forEach(each -> search(out, each, night));
    list(
        out,
        "Performance regressions",
        night.performanceRegressions().stream().map(PerformanceRegression::words).toList());
    list(
        out,
        "Trials that did not run",
        night.of(TrialOutcome.Kind.NOT_REACHED).stream()
            .map(each -> each.trial().words() + ": " + each.reason())
            .toList());
    list(
        out,
        "Interrupted trials",
        night.of(TrialOutcome.Kind.INTERRUPTED).stream()
            .map(each -> each.trial().words())
            .toList());
    list(out, "Fixed regressions removed", night.fixedRegressions());
    list(out, "Regressions on other shards", night.otherShardRegressions());
    list(out, "Notes", night.notes());
    configurations(out, night);
    out.append("\nCommand to repeat this run:\n\n```\n").append(night.command()).append("\n```\n");
    return out.toString();
  }

  private static void recovery(StringBuilder out, SearchRecord search) {
    if (search.recovery().isEmpty()) {
      return;
    }
    RecoveryTable table = new RecoveryTable(search.recovery());
    List<String> rows =
        table.rows().stream()
            .map(row ->
                row.stream()
                    .map(NightSummary::text)
                    .collect(Collectors.joining(" | ", "| ", " |\n")))
            .toList();
    out.append("### ")
        .append(text(search.subject()))
        .append(": time until the tests passed again\n\n");
    out.append(rows.get(0)).append("|---".repeat(table.faults().size() + 1)).append("|\n");
    rows.stream().skip(1).forEach(out::append);
    out.append('\n');
    table.remarks().stream()
        .limit(ROWS_MAX)
        .forEach(remark -> out.append(text(remark)).append("\n\n"));
  }

  private static void failures(StringBuilder out, NightResult night) {
    List<TrialOutcome> failures = night.failures();
    if (failures.isEmpty()) {
      return;
    }
    out.append("\n### Failures\n\n| Outcome | Trial | Reason |\n|---|---|---|\n");
    for (TrialOutcome each : failures.subList(0, Math.min(ROWS_MAX, failures.size()))) {
      out.append("| **").append(each.kind().word()).append("** | ");
      out.append(each.trial().regression().isPresent() ? "regression: " : "");
      out.append(text(each.trial().words())).append(" | ").append(text(each.shortReason()));
      out.append(" |\n");
    }
    more(out, failures.size());
    out.append("\nCommands to repeat them:\n\n```\n");
    failures.stream()
        .limit(ROWS_MAX)
        .forEach(each -> out.append(each.trial().plan().command()).append('\n'));
    out.append("```\n");
  }

  private static void search(StringBuilder out, SearchOutcome outcome, NightResult night) {
    SearchRecord search = outcome.search();
    out.append("\n### Search ").append(text(search.subject() + ": " + search.title())).append('\n');
    if (!search.failures().isEmpty()) {
      out.append("\n| State | Failure | Needs | Trials | Details |\n|---|---|---|--:|---|\n");
    }
    search.failures().stream()
        .limit(ROWS_MAX)
        .forEach(each ->
            out.append(
                "| **%s** | %s | %s | %s | %s |\n"
                    .formatted(
                        each.state().word(),
                        text(each.title()),
                        text(each.needs()),
                        each.trials(),
                        text(each.words()))));
    more(out, search.failures().size());
    search.notes().forEach(note -> out.append('\n').append(text(note)).append('\n'));
    outcome
        .page(night.directory())
        .flatMap(page -> search.acceptCommand(page.directory()))
        .ifPresent(command ->
            out.append("\nTo accept the new failures:\n\n```\n").append(command).append("\n```\n"));
  }

  private static void list(StringBuilder out, String title, List<String> lines) {
    if (lines.isEmpty()) {
      return;
    }
    out.append("\n### ").append(title).append("\n\n");
    lines.stream()
        .limit(ROWS_MAX)
        .forEach(line -> out.append("- ").append(text(line)).append('\n'));
    more(out, lines.size());
  }

  private static void more(StringBuilder out, int size) {
    if (size > ROWS_MAX) {
      out.append("\nindex.html lists ").append(size - ROWS_MAX).append(" more.\n");
    }
  }

  private static void configurations(StringBuilder out, NightResult night) {
    if (night.outcomes().isEmpty()) {
      return;
    }
    out.append("\n### Configurations\n\n");
    out.append(
        "| Configuration | Trials | Valid | Throughput | Recovery |\n|---|--:|--:|--:|--:|\n");
    Map<String, List<TrialOutcome>> configurations = night.configurations();
    configurations.entrySet().stream()
        .limit(ROWS_MAX)
        .forEach(configuration -> {
          ConfigurationSummary figures = ConfigurationSummary.of(configuration.getValue());
          out.append("| ").append(text(configuration.getKey())).append(" | ");
          out.append(figures.run()).append(" of ").append(figures.trials()).append(" | ");
          out.append(figures.valid()).append(" | ").append(figures.throughput());
          out.append(" | ").append(figures.recovery()).append(" |\n");
        });
    more(out, configurations.size());
  }

  /** Escapes a text so that Markdown shows it literally. */
  static String text(String data) {
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < data.length(); i++) {
      char c = data.charAt(i);
      switch (c) {
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        case '&' -> out.append("&amp;");
        case '\\', '`', '*', '_', '[', ']', '|', '#', '~', '!', '$', '@' ->
            out.append('\\').append(c);
        default -> out.append(Character.isISOControl(c) ? ' ' : c);
      }
    }
    return out.toString();
  }
}
