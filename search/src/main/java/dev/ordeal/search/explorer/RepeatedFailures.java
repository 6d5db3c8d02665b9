package dev.ordeal.search.explorer;

import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.walk.EventKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what the trials with the same failure have in common, so that a search can do without it.
 * Shrinking would tell more exactly, but only after the last trial.
 */
final class RepeatedFailures {
  /** Fewer trials share too much by chance. */
  private static final int TRIALS_MIN = 3;

  /**
   * The search avoids a failure only while it ends more than 1 in N trials, because another bug may
   * need the same faults.
   */
  private static final int ONE_IN = 6;

  private record Shared(Set<PlanItem> items, Set<String> events, int trials) {
    Shared and(Shared other) {
      return new Shared(
          both(items, other.items), both(events, other.events), trials + other.trials);
    }

    private static <T> Set<T> both(Set<T> one, Set<T> other) {
      return one.stream().filter(other::contains).collect(Collectors.toSet());
    }
  }

  private final Map<String, Shared> failures = new HashMap<>();
  private int trials;

  /** Counts a trial, with the kinds of events at which it injected faults. */
  void add(Optional<Failure> failure, Set<PlanItem> items, List<String> events) {
    trials++;
    failure.ifPresent(each ->
        failures.merge(each.expectation(), new Shared(items, Set.copyOf(events), 1), Shared::and));
  }

  private Stream<Shared> frequent() {
    return failures.values().stream()
        .filter(each -> each.trials >= TRIALS_MIN && each.trials * ONE_IN > trials);
  }

  boolean need(EventKind event) {
    return frequent().anyMatch(each -> each.events.contains(event.words()));
  }

  /** Returns whether a trial has all that a failure needs which no event triggers. */
  boolean areLikelyWith(Set<PlanItem> items) {
    return frequent()
        .anyMatch(each ->
            each.events.isEmpty() && !each.items.isEmpty() && items.containsAll(each.items));
  }
}
