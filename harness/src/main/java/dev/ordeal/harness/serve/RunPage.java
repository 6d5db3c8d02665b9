package dev.ordeal.harness.serve;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.pages.Badge;
import dev.ordeal.harness.pages.Choice;
import dev.ordeal.harness.pages.Pages;
import dev.ordeal.harness.pages.RunView;
import dev.ordeal.harness.pages.Tile;
import dev.ordeal.harness.pages.VerdictView;
import dev.ordeal.report.Quantities;
import dev.ordeal.report.RunConfiguration;
import dev.ordeal.report.RunFigures;
import dev.ordeal.report.RunState;
import dev.ordeal.report.RunSummary;
import dev.ordeal.report.page.HtmlReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Prepares the page of one run: its verdict, its report, its settings and its files. */
final class RunPage {
  private static final int FILES_MAX = 1_000;
  private static final int OTHERS_MAX = 200;
  private static final Duration RECENT = Duration.ofMinutes(10);

  private RunPage() {}

  /** Returns the page of a run, which offers a comparison with the other runs. */
  static String of(RunSummary run, List<RunSummary> others) throws IOException {
    RunConfiguration configuration = RunConfiguration.read(run.run());
    RunFiles files = RunFiles.of(run.run());
    List<RunSummary> offered =
        others.stream().filter(each -> !each.id().equals(run.id())).limit(OTHERS_MAX).toList();
    RunDifferences differences =
        new RunDifferences(Stream.concat(Stream.of(run), offered.stream()).toList());
    return Pages.run(
        new RunView(
            run.id(),
            address(run),
            verdict(run, differences.of(run)),
            reportLink(run),
            run.problems(),
            run.figures().map(figures -> tiles(run, figures)).orElse(List.of()),
            new Choice(
                "run",
                "Other run",
                offered.stream().map(each -> option(each, differences.of(each))).toList()),
            configuration.command(),
            configuration.facts(),
            counterexample(run),
            files.files().stream().limit(FILES_MAX).map(file -> entry(run, file)).toList(),
            leftOut(run, files)));
  }

  /** Returns the address of the run in URLs. */
  static String address(RunSummary run) {
    return UrlPath.link(Path.of(run.id()));
  }

  /** Returns the address of the report; one that nobody has written yet is drawn on demand. */
  private static String reportLink(RunSummary run) {
    if (Files.isRegularFile(run.run().report(), LinkOption.NOFOLLOW_LINKS)) {
      return link(run, run.run().report());
    }
    return DrawnReport.history(run.run()).isPresent() ? "/report/" + address(run) : null;
  }

  /** Returns the counterexample as the report shows it, or an empty text. */
  private static String counterexample(RunSummary run) {
    return run.state() == RunState.INVALID && !run.run().isJepsens()
        ? HtmlReport.counterexample(run.run())
        : "";
  }

  private static VerdictView verdict(RunSummary run, String settings) {
    String tone =
        switch (run.state()) {
          case VALID -> "valid";
          case INVALID -> "invalid";
          case UNKNOWN, DAMAGED -> "unknown";
          case NO_VERDICT, RUNNING -> "none";
        };
    return new VerdictView(
        run.run().trialName(),
        Quantities.date(run.run().started()),
        run.state().word(),
        tone,
        reason(run),
        settings.isEmpty() ? "" : "Unlike other runs of this name: " + settings);
  }

  private static String reason(RunSummary run) {
    if (run.state() == RunState.RUNNING) {
      return "The trial is still running ("
          + lastWritten(run)
          + "). Reload the page for its verdict.";
    }
    if (run.state() == RunState.NO_VERDICT) {
      return run.run().isJepsens()
          ? "The run has no results.edn, so Jepsen gave no verdict."
          : "The trial was interrupted, or the harness failed ("
              + lastWritten(run)
              + "). See harness.log for the cause.";
    }
    if (run.state() == RunState.DAMAGED) {
      return "The files of this run cannot be read, so its verdict is not known.";
    }
    return run.reason().isBlank() ? "The checker gave no reason." : run.reason();
  }

  /** Returns the time of the last change, which tells a running trial from a dead one. */
  static String lastWritten(RunSummary run) {
    if (run.lastWritten().isEmpty()) {
      return "no files";
    }
    Instant written = run.lastWritten().get();
    Duration age = Duration.between(written, Instant.now());
    return age.isNegative() || age.compareTo(RECENT) > 0
        ? "last written " + Instant.ofEpochSecond(written.getEpochSecond())
        : "last written " + age.toSeconds() + " s ago";
  }

  private static List<Tile> tiles(RunSummary run, RunFigures figures) {
    return List.of(
        new Tile("Operations", Phrases.number(figures.all().operations()), false),
        new Tile("Success rate", Quantities.percent(figures.all().okRate()), false),
        new Tile(
            "Success rate without faults",
            Quantities.percent(figures.outsideFaults().okRate()),
            false),
        new Tile("Throughput", RunColumn.THROUGHPUT.words(run), false),
        new Tile("Recovery", RunColumn.RECOVERY.words(run), false),
        new Tile("Checker time", RunColumn.CHECKER.words(run), false));
  }

  private static Choice.Option option(RunSummary run, String settings) {
    String text = run.run().trialName() + ", " + RunColumn.began(run) + ", " + run.state().word();
    return new Choice.Option(run.id(), text + (settings.isEmpty() ? "" : ", " + settings), false);
  }

  /** Returns the badge of a run's verdict. */
  static Badge badge(RunSummary run) {
    String tone =
        switch (run.state()) {
          case VALID -> "good";
          case INVALID -> "bad";
          case UNKNOWN, DAMAGED -> "doubtful";
          case NO_VERDICT, RUNNING -> "none";
        };
    return new Badge(run.state().word(), tone);
  }

  private static RunView.FileEntry entry(RunSummary run, Path file) {
    String size;
    try {
      size = Quantities.bytes(Files.size(file));
    } catch (IOException vanished) {
      size = "unreadable";
    }
    String name = run.run().path().relativize(file).toString();
    return new RunView.FileEntry(name, link(run, file), size);
  }

  private static String link(RunSummary run, Path file) {
    return "/store/" + address(run) + "/" + UrlPath.link(run.run().path().relativize(file));
  }

  private static List<String> leftOut(RunSummary run, RunFiles files) {
    List<String> lines = new ArrayList<>();
    if (files.files().size() > FILES_MAX) {
      int more = files.files().size() - FILES_MAX;
      lines.add("The ZIP contains " + Phrases.count(more, "more file") + ".");
    }
    for (Path file : files.leftOut().stream().limit(FILES_MAX).toList()) {
      lines.add(run.run().path().relativize(file) + " is not a regular file and is not shown.");
    }
    return lines;
  }
}
