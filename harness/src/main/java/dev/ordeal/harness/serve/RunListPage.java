package dev.ordeal.harness.serve;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.pages.Badge;
import dev.ordeal.harness.pages.Choice;
import dev.ordeal.harness.pages.Pages;
import dev.ordeal.harness.pages.RunListView;
import dev.ordeal.report.RunSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prepares a page of the list of runs, with the filters and the order of its address. */
final class RunListPage {
  private static final int REMARK_LENGTH_MAX = 140;

  private RunListPage() {}

  static String of(RunFilter filter, RunIndex.Contents contents, String store) throws IOException {
    List<RunSummary> all = contents.runs();
    List<RunSummary> matching = filter.of(all);
    int pages = Math.max(1, (matching.size() + RunFilter.ROWS - 1) / RunFilter.ROWS);
    int page = Math.min(filter.page(), pages);
    int first = (page - 1) * RunFilter.ROWS;
    List<RunSummary> shown =
        matching.subList(first, Math.min(matching.size(), first + RunFilter.ROWS));
    RunDifferences differences = new RunDifferences(shown);
    List<String> problems = new ArrayList<>(contents.problems());
    problems.addAll(filter.notes());
    return Pages.runs(
        new RunListView(
            store,
            problems,
            all.isEmpty(),
            filter.query().get(RunFilter.SEARCH),
            choices(filter, all),
            "/api/runs" + filter.query().with(RunFilter.PAGE, "").link(),
            count(matching.size(), all.size())
                + (pages == 1 ? "" : ", page " + page + " of " + pages),
            Arrays.stream(RunColumn.values()).map(column -> column(column, filter)).toList(),
            shown.stream().map(run -> row(run, differences.of(run))).toList(),
            page > 1 ? "/" + filter.turnedTo(page - 1) : null,
            page < pages ? "/" + filter.turnedTo(page + 1) : null));
  }

  private static String count(int matching, int all) {
    String total = Phrases.count(all, "run");
    return matching == all ? total : Phrases.number(matching) + " of " + total;
  }

  private static List<Choice> choices(RunFilter filter, List<RunSummary> all) {
    List<Choice> choices = new ArrayList<>();
    for (RunFilter.Field field : RunFilter.Field.values()) {
      String chosen = filter.query().get(field.key());
      List<Choice.Option> options = new ArrayList<>();
      options.add(new Choice.Option("", "any", chosen.isEmpty()));
      List<String> values = field.choices(all);
      values.forEach(each -> options.add(new Choice.Option(each, each, each.equals(chosen))));
      if (!chosen.isEmpty() && !values.contains(chosen)) {
        options.add(new Choice.Option(chosen, chosen, true));
      }
      choices.add(new Choice(field.key(), field.label(), options));
    }
    choices.add(
        new Choice(
            RunFilter.SORT,
            "Sort by",
            Arrays.stream(RunColumn.values())
                .map(each -> new Choice.Option(each.key(), each.title(), each == filter.sort()))
                .toList()));
    choices.add(
        new Choice(
            RunFilter.ORDER,
            "Order",
            List.of(
                new Choice.Option(RunFilter.DESCENDING, "descending", filter.descending()),
                new Choice.Option(RunFilter.ASCENDING, "ascending", !filter.descending()))));
    return choices;
  }

  private static RunListView.Column column(RunColumn column, RunFilter filter) {
    String order = filter.descending() ? "descending" : "ascending";
    return new RunListView.Column(
        column.title(),
        "/" + filter.sortedBy(column),
        column.isFigure(),
        column == filter.sort() ? order : null);
  }

  private static RunListView.Row row(RunSummary run, String settings) {
    String summary =
        Stream.of(run.target(), run.workload(), run.nemesis(), run.environment())
            .filter(each -> !each.isEmpty())
            .collect(Collectors.joining(" · "));
    return new RunListView.Row(
        run.id(),
        "/run/" + RunPage.address(run),
        run.run().trialName(),
        summary,
        ((settings.isEmpty() ? "" : settings + ". ") + remark(run)).strip(),
        Arrays.stream(RunColumn.values()).skip(1).map(column -> cell(column, run)).toList());
  }

  private static Badge cell(RunColumn column, RunSummary run) {
    if (column == RunColumn.VERDICT) {
      return RunPage.badge(run);
    }
    String text = column.words(run);
    // Long lists of faults can then continue on the next line.
    return new Badge(column == RunColumn.NEMESIS ? text.replace(",", ", ") : text, null);
  }

  /** Returns what is wrong with a run, in as many sentences as fit. */
  private static String remark(RunSummary run) {
    String reason =
        switch (run.state()) {
          case VALID, DAMAGED -> "";
          case INVALID, UNKNOWN -> run.reason();
          case NO_VERDICT, RUNNING -> RunPage.lastWritten(run);
        };
    String remark = (String.join(" ", run.problems()) + " " + reason).strip();
    if (remark.length() <= REMARK_LENGTH_MAX) {
      return remark;
    }
    int sentence = remark.lastIndexOf(". ", REMARK_LENGTH_MAX);
    return sentence > 0
        ? remark.substring(0, sentence + 1)
        : remark.substring(0, REMARK_LENGTH_MAX) + "…";
  }
}
