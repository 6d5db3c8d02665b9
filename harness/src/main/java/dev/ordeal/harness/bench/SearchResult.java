package dev.ordeal.harness.bench;

import dev.ordeal.history.text.Json;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import tools.jackson.databind.ObjectMapper;

/**
 * What one search of the benchmark has found.
 *
 * @param seed its first seed
 * @param trials how many trials it ran
 * @param cpuSeconds the processor time that it took, without that for examining its failures
 * @param failures those that were examined, in order; the search ends with one that counts
 */
public record SearchResult(long seed, long trials, double cpuSeconds, List<Found> failures) {
  /** Carries a result out of the process that searched. */
  static final ObjectMapper JSON = Json.JSON;

  /**
   * A failure.
   *
   * @param cpuSeconds the processor time of the search until then
   * @param counts whether it has a shrunk scenario, which passes on the fixed version
   * @param lines how many steps, or operations and faults, its shrunk scenario has, if there is one
   * @param run the directory of its run
   */
  public record Found(
      String kind, double cpuSeconds, boolean counts, OptionalInt lines, String run) {}

  /** Copies the list. */
  public SearchResult {
    failures = List.copyOf(failures);
  }

  /** Returns whether it has found a failure that counts. */
  public boolean counts() {
    return failures.stream().anyMatch(Found::counts);
  }

  /**
   * Returns the median processor time until the first failure of a sort. A search without one took
   * longer than all others, so the median is empty unless more than half of them have one.
   */
  public static OptionalDouble median(List<SearchResult> searches, Predicate<Found> sort) {
    return median(searches, sort, Found::cpuSeconds);
  }

  /** Returns the median length of the first shrunk scenario of each search, in the same way. */
  public static OptionalDouble medianLines(List<SearchResult> searches) {
    return median(searches, found -> found.lines().isPresent(), found -> found.lines().getAsInt());
  }

  private static OptionalDouble median(
      List<SearchResult> searches, Predicate<Found> sort, ToDoubleFunction<Found> measure) {
    double[] values =
        searches.stream()
            .flatMap(each -> each.failures.stream().filter(sort).limit(1))
            .mapToDouble(measure)
            .sorted()
            .toArray();
    int count = searches.size();
    return values.length > count / 2
        ? OptionalDouble.of((values[(count - 1) / 2] + values[count / 2]) / 2)
        : OptionalDouble.empty();
  }
}
