package dev.ordeal.harness.explore;

import dev.ordeal.harness.runner.Course;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the trials of an exploration have covered.
 *
 * @param walks how many were walks
 * @param undecided how many had the verdict unknown, or were given up
 * @param firstUndecided the seeds of the first few of those
 * @param struck the kinds of events at which a fault has landed, in words
 * @param spared those that occurred, but never with a fault
 */
public record Coverage(
    long walks,
    long undecided,
    List<SeedPath> firstUndecided,
    SortedSet<String> struck,
    SortedSet<String> spared) {
  private static final int NAMED = 5;

  /** The coverage before the first trial. */
  static final Coverage NONE =
      new Coverage(0, 0, List.of(), Collections.emptySortedSet(), Collections.emptySortedSet());

  /** Returns the coverage with one more walk. */
  Coverage with(Course walk) {
    SortedSet<String> nowStruck = new TreeSet<>(struck);
    nowStruck.addAll(walk.struckKinds());
    SortedSet<String> nowSpared = new TreeSet<>(spared);
    nowSpared.addAll(walk.eventKinds());
    nowSpared.removeAll(nowStruck);
    return new Coverage(walks + 1, undecided, firstUndecided, nowStruck, nowSpared);
  }

  /** Returns the coverage with one more trial that proves nothing. */
  Coverage withUndecided(SeedPath path) {
    List<SeedPath> first =
        Stream.concat(firstUndecided.stream(), Stream.of(path)).limit(NAMED).toList();
    return new Coverage(walks, undecided + 1, first, struck, spared);
  }
}
