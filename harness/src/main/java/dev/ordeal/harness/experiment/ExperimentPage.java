package dev.ordeal.harness.experiment;

import dev.ordeal.check.Verdict;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.pages.Badge;
import dev.ordeal.harness.pages.ExperimentView;
import dev.ordeal.harness.pages.Pages;
import dev.ordeal.harness.pages.ValuePlot;
import dev.ordeal.harness.pages.VerdictView;
import dev.ordeal.report.Quantities;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;

/** Prepares the HTML page of an experiment: the outcome, each condition, each repetition. */
final class ExperimentPage {
  private ExperimentPage() {}

  static String of(ExperimentResult result) throws IOException {
    List<Metric> metrics =
        result.file().steadyState().stream().map(Condition::metric).distinct().toList();
    return Pages.experiment(
        new ExperimentView(
            verdict(result),
            result.doubts(),
            conditions(result),
            metrics.stream().map(Metric::word).toList(),
            result.repetitions().stream()
                .flatMap(each -> rows(result, each, metrics).stream())
                .toList(),
            result.command()));
  }

  private static VerdictView verdict(ExperimentResult result) {
    String tone =
        switch (result.outcome()) {
          case PASSED -> "valid";
          case FAILED -> "invalid";
          case UNKNOWN -> "unknown";
        };
    String details =
        Phrases.count(result.repetitions().size(), "repetition")
            + " · faults "
            + result.faults()
            + (result.control() == null ? "" : " · control group: " + result.control())
            + " · seed "
            + result.seed();
    return new VerdictView(
        result.file().name(),
        Quantities.date(result.directory().started()),
        result.outcome().word(),
        tone,
        result.file().hypothesis(),
        details);
  }

  private static List<ExperimentView.ConditionRow> conditions(ExperimentResult result) {
    List<ExperimentView.ConditionRow> rows = new ArrayList<>();
    // The first condition is about the verdicts, which are no figures.
    rows.add(condition(result.conditions().get(0), null));
    for (int i = 1; i < result.conditions().size(); i++) {
      Condition condition = result.file().steadyState().get(i - 1);
      rows.add(condition(result.conditions().get(i), plot(condition, result.repetitions())));
    }
    return rows;
  }

  /** Puts the finite values and the limits on an axis; returns null if there is no value. */
  private static ValuePlot plot(Condition condition, List<Repetition> repetitions) {
    Metric metric = condition.metric();
    Map<String, Double> values = new LinkedHashMap<>();
    Map<String, Double> control = new LinkedHashMap<>();
    for (Repetition each : repetitions) {
      add(values, "Repetition " + each.number(), metric, condition.value(each));
      if (!(condition.in() instanceof Condition.Difference)) {
        each.control()
            .ifPresent(other ->
                add(control, "Control of " + each.number(), metric, condition.value(other)));
      }
    }
    if (values.isEmpty()) {
      return null;
    }
    double[] limits = condition.limits();
    DoubleSummaryStatistics all = new DoubleSummaryStatistics();
    Arrays.stream(limits).forEach(all);
    values.values().forEach(all::accept);
    control.values().forEach(all::accept);
    double span = all.getMax() - all.getMin();
    DoubleUnaryOperator at =
        value -> span == 0 ? 50 : Math.round(1000 * (value - all.getMin()) / span) / 10.0;
    return new ValuePlot(
        marks(values, at, condition),
        marks(control, at, condition),
        Arrays.stream(limits)
            .mapToObj(limit ->
                new ValuePlot.Mark(at.applyAsDouble(limit), false, "limit " + metric.bound(limit)))
            .toList(),
        metric.words(all.getMin()),
        metric.words(all.getMax()));
  }

  private static void add(Map<String, Double> values, String name, Metric metric, Double value) {
    if (value != null && Double.isFinite(value)) {
      values.put(name + ": " + metric.words(value), value);
    }
  }

  private static List<ValuePlot.Mark> marks(
      Map<String, Double> values, DoubleUnaryOperator at, Condition condition) {
    return values.entrySet().stream()
        .map(each ->
            new ValuePlot.Mark(
                at.applyAsDouble(each.getValue()),
                !condition.isMetBy(each.getValue()),
                each.getKey()))
        .toList();
  }

  private static ExperimentView.ConditionRow condition(ConditionResult condition, ValuePlot plot) {
    String tone =
        switch (condition.outcome()) {
          case PASSED -> "good";
          case FAILED -> "bad";
          case UNKNOWN -> "doubtful";
        };
    return new ExperimentView.ConditionRow(
        condition.condition(),
        new Badge(condition.outcome().word(), tone),
        condition.why(),
        condition.advice(),
        plot);
  }

  /** Returns a row for the trial, and one for its control. */
  private static List<ExperimentView.RepetitionRow> rows(
      ExperimentResult result, Repetition repetition, List<Metric> metrics) {
    String name = repetition.number() + ", seed " + repetition.seed();
    List<ExperimentView.RepetitionRow> rows = new ArrayList<>();
    rows.add(repetition(name, result, repetition, metrics));
    repetition
        .control()
        .ifPresent(control ->
            rows.add(repetition("Control of " + repetition.number(), result, control, metrics)));
    return rows;
  }

  private static ExperimentView.RepetitionRow repetition(
      String name, ExperimentResult result, Repetition repetition, List<Metric> metrics) {
    String link =
        repetition
            .directory()
            .filter(path -> repetition.verdict().isPresent())
            .map(path -> result.directory().pathTo(path.resolve("report.html")))
            .orElse(null);
    return new ExperimentView.RepetitionRow(
        name,
        link,
        repetition
            .verdict()
            .map(ExperimentPage::badge)
            .orElse(new Badge("harness error", "doubtful")),
        metrics.stream().map(metric -> figure(repetition, metric)).toList());
  }

  private static Badge badge(Verdict.Status verdict) {
    return new Badge(
        verdict.word(),
        switch (verdict) {
          case VALID -> "good";
          case INVALID -> "bad";
          case UNKNOWN -> "doubtful";
        });
  }

  private static String figure(Repetition repetition, Metric metric) {
    Double figure = repetition.metrics().get(metric.word());
    return figure == null ? Quantities.NONE : metric.words(figure);
  }
}
