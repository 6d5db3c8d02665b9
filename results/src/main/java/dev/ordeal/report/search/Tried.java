package dev.ordeal.report.search;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the trials of a search did.
 *
 * @param faults the number of injections of each fault
 * @param struck the kinds of events at which a fault landed
 * @param spared those that occurred, but never with a fault
 * @param curves for each shard, when it saw new behaviour; the last point is its end
 */
public record Tried(
    long trials,
    long failed,
    SortedMap<String, Long> faults,
    SortedSet<String> struck,
    SortedSet<String> spared,
    List<Reason> reasons,
    List<List<Point>> curves) {
  public static final Tried NOTHING =
      new Tried(
          0,
          0,
          Collections.emptySortedMap(),
          Collections.emptySortedSet(),
          Collections.emptySortedSet(),
          List.of(),
          List.of());

  /** Why some trials had no verdict, and the command that repeats the first. */
  public record Reason(String words, long trials, String command) {}

  /** How many behaviours had been seen at a time. */
  public record Point(long millis, int behaviours) {}

  public long undecided() {
    return reasons.stream().mapToLong(Reason::trials).sum();
  }

  Tried plus(Tried other) {
    SortedMap<String, Long> allFaults = new TreeMap<>(faults);
    other.faults.forEach((fault, count) -> allFaults.merge(fault, count, Long::sum));
    SortedSet<String> allStruck = new TreeSet<>(both(struck, other.struck));
    SortedSet<String> allSpared = new TreeSet<>(both(spared, other.spared));
    allSpared.removeAll(allStruck);
    return new Tried(
        trials + other.trials,
        failed + other.failed,
        allFaults,
        allStruck,
        allSpared,
        both(reasons, other.reasons),
        both(curves, other.curves));
  }

  static <T> List<T> both(Collection<T> one, Collection<T> other) {
    return Stream.concat(one.stream(), other.stream()).toList();
  }
}
