package dev.ordeal.harness.runner;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Counts the operations of clients that succeeded. Without them, a valid history proves nothing.
 */
final class SucceededOperations {
  private final Map<String, Integer> succeeded = new HashMap<>();
  private final Map<String, Integer> errors = new TreeMap<>();

  /** Counts the next event. */
  void accept(Event event) {
    if (event.isNemesis()) {
      return;
    }
    if (event.type() == EventType.OK) {
      succeeded.merge(event.operation().f(), 1, Integer::sum);
    } else if (event.error() != null) {
      errors.merge(event.error(), 1, Integer::sum);
    }
  }

  /**
   * Returns why too few succeeded for a verdict, if that is so.
   *
   * @param evidence how many operations of a function must succeed at least
   */
  Optional<String> missing(Map<String, Integer> evidence) {
    if (succeeded.isEmpty()) {
      String most =
          errors.entrySet().stream()
              .max(Map.Entry.comparingByValue())
              .map(error -> " Most failed with: " + error.getKey())
              .orElse("");
      return Optional.of("No operation succeeded, so the history proves nothing." + most);
    }
    return evidence.entrySet().stream()
        .filter(least -> succeeded.getOrDefault(least.getKey(), 0) < least.getValue())
        .map(
            least ->
                "Only %d %s succeeded, and fewer than %d prove nothing."
                    .formatted(
                        succeeded.getOrDefault(least.getKey(), 0),
                        least.getKey(),
                        least.getValue()))
        .findFirst();
  }
}
