package dev.ordeal.harness.serve;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.pages.ComparisonView;
import dev.ordeal.harness.pages.Pages;
import dev.ordeal.report.Quantities;
import dev.ordeal.report.RunConfiguration;
import dev.ordeal.report.RunFigures;
import dev.ordeal.report.RunSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;

/** Prepares the comparison of two runs: settings first, then verdicts and figures. */
final class ComparisonPage {

  private final RunSummary first;
  private final RunSummary second;
  private final List<String> problems = new ArrayList<>();
  private final List<ComparisonView.Row> differences = new ArrayList<>();
  private final Map<String, String> common = new LinkedHashMap<>();
  private final List<ComparisonView.Row> figures = new ArrayList<>();

  /** The unit of a figure, which decides how it and a difference are formatted. */
  private enum Unit {
    COUNT,
    SHARE,
    PER_SECOND,
    SECONDS;

    String format(double value) {
      return switch (this) {
        case COUNT -> Phrases.number(Math.round(value));
        case SHARE -> Quantities.percent(value);
        case PER_SECOND -> Quantities.perSecond(value);
        case SECONDS -> Quantities.seconds(OptionalDouble.of(value));
      };
    }

    String formatDifference(double value) {
      return switch (this) {
        case COUNT -> String.format(Locale.ROOT, "%+,.0f", value);
        case SHARE -> String.format(Locale.ROOT, "%+,.2f points", 100 * value);
        case PER_SECOND -> String.format(Locale.ROOT, "%+,.2f/s", value);
        case SECONDS -> (value < 0 ? "-" : "+") + format(Math.abs(value));
      };
    }
  }

  private ComparisonPage(RunSummary first, RunSummary second) {
    this.first = first;
    this.second = second;
  }

  static String of(RunSummary first, RunSummary second) throws IOException {
    ComparisonPage page = new ComparisonPage(first, second);
    page.compareSettings();
    page.compareFigures();
    return Pages.comparison(
        new ComparisonView(
            run(first),
            run(second),
            "/compare?run=" + RunPage.address(second) + "&run=" + RunPage.address(first),
            page.problems,
            page.differences,
            page.common,
            page.figures));
  }

  private static ComparisonView.Run run(RunSummary run) {
    String reason = run.reason().isBlank() ? String.join(" ", run.problems()) : run.reason();
    return new ComparisonView.Run(
        "/run/" + RunPage.address(run),
        run.run().trialName() + " " + RunColumn.began(run),
        RunPage.badge(run),
        reason.isBlank() ? Quantities.NONE : reason);
  }

  private void compareSettings() {
    RunConfiguration one = RunConfiguration.read(first.run());
    RunConfiguration other = RunConfiguration.read(second.run());
    problems.addAll(one.problems());
    problems.addAll(other.problems());
    Set<String> names = new LinkedHashSet<>(one.facts().keySet());
    names.addAll(other.facts().keySet());
    for (String name : names) {
      String before = one.facts().getOrDefault(name, Quantities.NONE);
      String after = other.facts().getOrDefault(name, Quantities.NONE);
      if (before.equals(after)) {
        common.put(name, before);
      } else {
        differences.add(new ComparisonView.Row(name, before, after, ""));
      }
    }
  }

  private void compareFigures() {
    for (RunSummary each : List.of(first, second)) {
      if (each.figures().isEmpty()) {
        problems.add(
            each.id() + " has no figures.json: its report is missing or from an older version.");
      }
    }
    compare("Operations", Unit.COUNT, each -> OptionalDouble.of((double) each.all().operations()));
    compare("Success rate", Unit.SHARE, each -> each.all().okRate());
    compare("Answered", Unit.SHARE, each -> each.all().answeredRate());
    compare("Success rate without faults", Unit.SHARE, each -> each.outsideFaults().okRate());
    compare("Success rate during faults", Unit.SHARE, each -> each.underFaults().okRate());
    compare("Throughput", Unit.PER_SECOND, each -> each.all().okPerSecond());
    compare("Recovery", Unit.SECONDS, RunFigures::recoverySeconds);
    compare("Median latency", Unit.SECONDS, RunFigures::latencyMedianSeconds);
    compare("99th percentile latency", Unit.SECONDS, RunFigures::latency99Seconds);
    compare("Faults", Unit.COUNT, each -> OptionalDouble.of(each.faults()));
    compare("Faults not fully observed", Unit.COUNT, each -> OptionalDouble.of(each.notObserved()));
    figures.add(row("Checker time", Unit.SECONDS, checkerSeconds(first), checkerSeconds(second)));
  }

  private static OptionalDouble checkerSeconds(RunSummary run) {
    return run.checkerMillis().isPresent()
        ? OptionalDouble.of(run.checkerMillis().getAsLong() / 1e3)
        : OptionalDouble.empty();
  }

  private void compare(String name, Unit unit, Function<RunFigures, OptionalDouble> figure) {
    figures.add(
        row(
            name,
            unit,
            first.figures().map(figure).orElse(OptionalDouble.empty()),
            second.figures().map(figure).orElse(OptionalDouble.empty())));
  }

  private static ComparisonView.Row row(
      String name, Unit unit, OptionalDouble before, OptionalDouble after) {
    return new ComparisonView.Row(
        name, format(unit, before), format(unit, after), difference(unit, before, after));
  }

  private static String format(Unit unit, OptionalDouble figure) {
    return figure.isPresent() ? unit.format(figure.getAsDouble()) : Quantities.NONE;
  }

  /** Returns the difference and, except for shares, the ratio of the second to the first. */
  private static String difference(Unit unit, OptionalDouble before, OptionalDouble after) {
    double a = before.orElse(Double.NaN);
    double b = after.orElse(Double.NaN);
    if (!Double.isFinite(a) || !Double.isFinite(b)) {
      return Quantities.NONE;
    }
    if (a == b) {
      return "none";
    }
    String difference = unit.formatDifference(b - a);
    return unit == Unit.SHARE || a <= 0
        ? difference
        : difference + String.format(Locale.ROOT, " (× %.2f)", b / a);
  }
}
