package dev.ordeal.report.page;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.check.Verdict;
import dev.ordeal.check.VerdictJson;
import dev.ordeal.history.History;
import dev.ordeal.report.RunDirectory;
import gg.jte.html.HtmlTemplateOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The report on any recorded history with its verdict: as an HTML page, or the counterexample alone
 * as an SVG picture or as text.
 */
public final class HistoryReport {
  private static final int WORDS_MAX = 60;

  private final ReportData report;

  HistoryReport(ReportData report) {
    this.report = report;
  }

  /**
   * Prepares the report. If the file is the history of a run, the report also shows the run's
   * configuration, leaders and logs.
   *
   * @param file the file of the history
   * @param history its contents
   * @param verdict the verdict on it
   */
  public static HistoryReport of(Path file, History history, Verdict verdict) {
    JsonNode json = JSON.valueToTree(VerdictJson.object(verdict));
    Path absolute = file.toAbsolutePath().normalize();
    return new HistoryReport(
        run(absolute)
            .map(run -> ReportData.read(run, json))
            .orElseGet(() -> ReportData.of(name(absolute), history, json)));
  }

  /** Returns the name of the checker that judged a history in its run; empty if none did. */
  public static Optional<String> recordedChecker(Path history) {
    return run(history.toAbsolutePath().normalize())
        .flatMap(run -> ReportData.ofVerdict(run).verdict().path("checker").stringValueOpt());
  }

  /** Returns the run whose history is this file. */
  static Optional<RunDirectory> run(Path file) {
    try {
      RunDirectory run = RunDirectory.open(file.getParent());
      return run.history().equals(file.toRealPath()) ? Optional.of(run) : Optional.empty();
    } catch (IOException elsewhere) {
      return Optional.empty();
    }
  }

  /** Returns the name of a file, or of its directory if all histories of a tool have that name. */
  private static String name(Path file) {
    int names = file.getNameCount();
    return file.getFileName().toString().startsWith("history.") && names > 2
        ? file.subpath(names - 3, names - 1).toString()
        : file.getFileName().toString();
  }

  /** Returns the page, which opens without network. */
  public String html() throws IOException {
    return HtmlReport.page(Account.of(report));
  }

  /** Returns the counterexample as a picture; empty if the verdict has none. */
  public Optional<String> svg() throws IOException {
    CounterexampleView example = CounterexampleView.of(report);
    if (example == null || example.even() == null) {
      return Optional.empty();
    }
    PageOutput output = new PageOutput();
    JtepictureGenerated.render(
        (HtmlTemplateOutput) output,
        null,
        CounterexamplePicture.of(VerdictHeader.of(report).headline(), example.even(), faults()));
    return Optional.of(output.toString());
  }

  /** Returns the counterexample as a drawing in characters; empty if the verdict has none. */
  public Optional<String> text() {
    CounterexampleView example = CounterexampleView.of(report);
    if (example == null || example.even() == null) {
      return Optional.empty();
    }
    String faults = String.join("\n", faults());
    return Optional.of(
        TextDiagram.of(example.even()) + (faults.isEmpty() ? "" : "\n" + faults + "\n"));
  }

  /** Returns the lanes of the nodes as text, if a fault came before the failure. */
  private List<String> faults() {
    return Account.of(report)
        .story()
        .filter(story -> story.rows().stream().anyMatch(row -> row.kind() == Story.Kind.FAULT))
        .map(story -> story.brief().text(WORDS_MAX, PageOutput::visible))
        .map(lines -> lines.stream().filter(line -> !line.isBlank()).toList())
        .orElse(List.of());
  }
}
