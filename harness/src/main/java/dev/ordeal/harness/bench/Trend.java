package dev.ordeal.harness.bench;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/**
 * The scores of a benchmark over all runs on equal machines, each compared with the runs before it.
 *
 * @param benchmark the benchmark as {@code Class.method}
 * @param parameters its parameters, such as {@code clients=10, batch=1}
 * @param unit the unit: {@code ops/s}, {@code ms/op}, or that of a counter, {@code events/s}
 * @param machine the description of the machine
 * @param quick whether these are short runs, which are only compared with one another
 * @param runs the runs, oldest first
 */
public record Trend(
    String benchmark,
    String parameters,
    String unit,
    String machine,
    boolean quick,
    List<Point> runs) {
  /** The number of earlier runs to compare with. */
  private static final int EARLIER_MAX = 10;

  /** Two runs of the same program often differ by this share. */
  private static final double NOISE = 0.05;

  /**
   * The score of one run.
   *
   * @param error half of the 99.9 % confidence interval, or null with too few iterations
   * @param lowest the lowest score of an iteration
   * @param highest the highest score of an iteration
   * @param ratio the score divided by the mean of the earlier runs, or null without any
   * @param judgement {@code first} without earlier runs; {@code faster} or {@code slower} if the
   *     difference exceeds the noise and all iterations are outside the range of all earlier ones;
   *     {@code other} if that is true for a plain count; otherwise {@code same}
   */
  public record Point(
      String started,
      String version,
      double score,
      Double error,
      double lowest,
      double highest,
      Double ratio,
      String judgement) {}

  /**
   * Returns the trends of all benchmarks and counters, sorted by machine.
   *
   * @param all all runs, oldest first
   */
  public static List<Trend> of(List<BenchmarkRun> all) {
    Map<Trend, List<Point>> trends = new LinkedHashMap<>();
    for (BenchmarkRun run : all) {
      for (BenchmarkRun.Result result : run.parsedResults()) {
        result
            .scores()
            .forEach((counted, score) -> {
              Trend key = empty(run, result, counted, score.scoreUnit());
              List<Point> earlier = trends.computeIfAbsent(key, absent -> new ArrayList<>());
              earlier.add(point(run, result, score, earlier));
            });
      }
    }
    return trends.entrySet().stream()
        .map(each -> each.getKey().with(each.getValue()))
        .sorted(Comparator.comparing(Trend::machine).thenComparing(Trend::quick))
        .toList();
  }

  private static Trend empty(
      BenchmarkRun run, BenchmarkRun.Result result, String counted, String unit) {
    Map<String, String> parameters = result.params() == null ? Map.of() : result.params();
    return new Trend(
        shortName(result.benchmark()),
        parameters.entrySet().stream().map(Object::toString).collect(Collectors.joining(", ")),
        // JMH uses "ops" in the unit of every score, and "#" for plain counts.
        unit.equals("#") ? counted : unit.replace("ops", counted),
        run.machine().words(),
        run.quick(),
        List.of());
  }

  private Trend with(List<Point> points) {
    return new Trend(benchmark, parameters, unit, machine, quick, points);
  }

  private static Point point(
      BenchmarkRun run, BenchmarkRun.Result result, BenchmarkRun.Score score, List<Point> all) {
    List<Point> earlier = all.subList(Math.max(0, all.size() - EARLIER_MAX), all.size());
    List<Double> iterations = score.rawData().stream().flatMap(List::stream).sorted().toList();
    double lowest = iterations.get(0);
    double highest = iterations.get(iterations.size() - 1);
    OptionalDouble mean = earlier.stream().mapToDouble(Point::score).average();
    String judgement = "same";
    if (mean.isEmpty()) {
      judgement = "first";
    } else if (Math.abs(score.score() / mean.getAsDouble() - 1) > NOISE) {
      boolean above = earlier.stream().allMatch(each -> lowest > each.highest());
      boolean below = earlier.stream().allMatch(each -> highest < each.lowest());
      if (above || below) {
        boolean moreIsBetter = result.mode().equals("thrpt");
        judgement =
            score.scoreUnit().equals("#") ? "other" : above == moreIsBetter ? "faster" : "slower";
      }
    }
    return new Point(
        run.started(),
        run.version(),
        score.score(),
        Double.isNaN(score.scoreError()) ? null : score.scoreError(),
        lowest,
        highest,
        mean.isEmpty() || mean.getAsDouble() == 0 ? null : score.score() / mean.getAsDouble(),
        judgement);
  }

  /** Returns the class and the method of a benchmark's full name. */
  public static String shortName(String benchmark) {
    return benchmark.replaceFirst(".*\\.(?=[^.]+\\.[^.]+$)", "");
  }

  /** Returns the benchmark with its parameters. */
  public String name() {
    return parameters.isEmpty() ? benchmark : benchmark + " (" + parameters + ")";
  }

  /** Returns the newest run. */
  public Point last() {
    return runs.get(runs.size() - 1);
  }
}
