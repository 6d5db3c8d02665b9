package dev.ordeal.check;

import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Counts the operations of clients that succeeded. Without them, a valid history proves nothing,
 * whatever the checker, so every checker passes its verdict through {@link #proven}.
 */
public final class SucceededOperations {
  static final String NONE = "No operation succeeded, so the history proves nothing.";

  private final Map<String, Integer> succeeded = new HashMap<>();
  private final Map<String, Integer> errors = new TreeMap<>();
  private Optional<Event> damaged = Optional.empty();

  /** Begins without operations. */
  public SucceededOperations() {}

  /**
   * Returns a checker's verdict, or unknown if it is valid although no operation succeeded, or one
   * met a damaged value.
   */
  public static Verdict proven(Verdict seen, History history) {
    if (seen.status() != Verdict.Status.VALID
        || (anyIn(history.calls()) && !anyDamaged(history.calls()))) {
      return seen;
    }
    SucceededOperations counted = new SucceededOperations();
    history.events().forEach(counted::accept);
    return new Verdict.Unknown(counted.missing(Map.of()).orElseThrow());
  }

  static boolean anyIn(Calls calls) {
    for (int call = 0; call < calls.size(); call++) {
      if (calls.outcome(call) == Call.Outcome.OK) {
        return true;
      }
    }
    return false;
  }

  private static boolean anyDamaged(Calls calls) {
    return IntStream.range(0, calls.size())
        .filter(call -> calls.outcome(call) != Call.Outcome.OK && !calls.refused(call))
        .mapToObj(call -> calls.get(call).error())
        .anyMatch(error -> error != null && error.startsWith(Call.DAMAGED));
  }

  /** Counts the next event. */
  public void accept(Event event) {
    if (event.isNemesis()) {
      return;
    }
    if (event.type() == EventType.OK) {
      succeeded.merge(event.operation().f(), 1, Integer::sum);
    } else if (event.error() != null) {
      errors.merge(event.error(), 1, Integer::sum);
      if (damaged.isEmpty() && event.error().startsWith(Call.DAMAGED)) {
        damaged = Optional.of(event);
      }
    }
  }

  /**
   * Returns why the history cannot be called valid: too few succeeded, or one met a damaged value.
   *
   * @param evidence how many operations of a function must succeed at least
   */
  public Optional<String> missing(Map<String, Integer> evidence) {
    if (damaged.isPresent()) {
      return damaged.map(event ->
          "An operation on %s at %s could not be checked, since it met a %.200s"
              .formatted(event.operation().key(), event.node(), event.error()));
    }
    if (succeeded.isEmpty()) {
      String most =
          errors.entrySet().stream()
              .max(Map.Entry.comparingByValue())
              .map(error -> " Most failed with: " + error.getKey())
              .orElse("");
      return Optional.of(NONE + most);
    }
    return evidence.entrySet().stream()
        .filter(least -> succeeded.getOrDefault(least.getKey(), 0) < least.getValue())
        .map(least ->
            "Only %d %s succeeded, and fewer than %d prove nothing."
                .formatted(
                    succeeded.getOrDefault(least.getKey(), 0), least.getKey(), least.getValue()))
        .findFirst();
  }
}
