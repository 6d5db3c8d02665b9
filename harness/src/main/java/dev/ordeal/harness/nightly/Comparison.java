package dev.ordeal.harness.nightly;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * Compares a nightly run with earlier ones, metric by metric for each configuration.
 *
 * <p>The value of a run is the median over its new trials of the configuration that got a verdict.
 * Repeated regressions are excluded because they were selected for having failed. A value is a
 * performance regression if it is worse than the median of the earlier runs by more than {@code k}
 * median absolute deviations and by more than the tolerated share of that median.
 *
 * @param regressions the values that are worse than usual
 * @param configurations the settings of the configurations with enough earlier values to compare
 */
record Comparison(List<PerformanceRegression> regressions, Set<String> configurations) {

  /** Copies the collections. */
  Comparison {
    regressions = List.copyOf(regressions);
    configurations = Set.copyOf(configurations);
  }

  private enum Metric {
    THROUGHPUT("throughput", -1),
    RECOVERY("recovery", 1);

    private final String word;

    /** The sign of a change for the worse. */
    private final int worse;

    Metric(String word, int worse) {
      this.word = word;
      this.worse = worse;
    }

    OptionalDouble of(TrialMetrics metrics) {
      return this == THROUGHPUT ? metrics.okPerSecond() : metrics.recoverySeconds();
    }
  }

  /**
   * Compares a run with earlier ones.
   *
   * @param earlier the earlier runs, newest first
   */
  static Comparison of(ComparisonRule rule, NightRecord now, List<NightRecord> earlier) {
    List<NightRecord> recent = earlier.stream().limit(rule.nights()).toList();
    Map<String, String> labels = new LinkedHashMap<>();
    now.trials().forEach(trial -> labels.putIfAbsent(trial.settings(), trial.configuration()));
    List<PerformanceRegression> regressions = new ArrayList<>();
    Set<String> configurations = new HashSet<>();
    labels.forEach((settings, label) -> {
      for (Metric metric : Metric.values()) {
        OptionalDouble value = median(now, settings, metric);
        double[] usual =
            recent.stream()
                .map(night -> median(night, settings, metric))
                .flatMapToDouble(OptionalDouble::stream)
                .toArray();
        if (value.isPresent() && usual.length >= rule.atLeast()) {
          configurations.add(settings);
          regression(rule, label, metric, value.getAsDouble(), usual).ifPresent(regressions::add);
        }
      }
    });
    return new Comparison(regressions, configurations);
  }

  private static Optional<PerformanceRegression> regression(
      ComparisonRule rule, String label, Metric metric, double value, double[] usual) {
    double median = median(usual);
    if (Double.isInfinite(median)) {
      return Optional.empty(); // Most earlier runs never recovered, so no value can be worse.
    }
    double deviation = median(Arrays.stream(usual).map(each -> Math.abs(each - median)).toArray());
    double tolerance = Math.max(rule.deviations() * deviation, rule.share() * median);
    double limit = median + metric.worse * tolerance;
    return metric.worse * (value - limit) > 0
        ? Optional.of(
            new PerformanceRegression(
                label, metric.word, value, limit, median, deviation, usual.length))
        : Optional.empty();
  }

  private static OptionalDouble median(NightRecord night, String settings, Metric metric) {
    double[] values =
        night.trials().stream()
            .filter(trial -> trial.settings().equals(settings) && !trial.regression())
            .filter(trial -> trial.kind().hasVerdict())
            .map(trial -> metric.of(trial.metrics()))
            .flatMapToDouble(OptionalDouble::stream)
            .toArray();
    return values.length == 0 ? OptionalDouble.empty() : OptionalDouble.of(median(values));
  }

  static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int middle = sorted.length / 2;
    double upper = sorted[middle];
    double lower = sorted[sorted.length % 2 == 1 ? middle : middle - 1];
    return lower == upper ? upper : (lower + upper) / 2;
  }
}
