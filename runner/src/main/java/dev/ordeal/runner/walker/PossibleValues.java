package dev.ordeal.runner.walker;

import dev.ordeal.history.EventType;
import dev.ordeal.history.JsonValue;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Follows the writes and deletions of a walk, to tell at once that a read is outdated. This only
 * steers the walk: the checker gives the verdict.
 */
final class PossibleValues {
  /** A change; without a value it is a deletion. */
  private record Change(long number, Optional<Object> value) {}

  /** For each key, the changes that no other has surely replaced. */
  private final Map<String, List<Change>> possible = new HashMap<>();

  /** The changes that can still take effect. */
  private final Set<Change> open = new HashSet<>();

  /** For each key, the number of its last change. */
  private final Map<String, Long> last = new HashMap<>();

  private long changes;

  private List<Change> of(String key) {
    return possible.computeIfAbsent(
        key, any -> new ArrayList<>(List.of(new Change(0, Optional.empty()))));
  }

  /** Notes that a change begins, and returns the callback for its outcome. */
  Consumer<EventType> change(Operation operation) {
    List<Change> ofKey = of(operation.key());
    List<Change> replaced = ofKey.stream().filter(each -> !open.contains(each)).toList();
    Change change = new Change(++changes, Optional.ofNullable(operation.value()));
    ofKey.add(change);
    open.add(change);
    last.put(operation.key(), changes);
    return outcome -> {
      if (outcome != EventType.INFO) {
        open.remove(change);
        ofKey.removeAll(outcome == EventType.OK ? replaced : List.of(change));
      }
    };
  }

  /** Notes that a read begins, and returns the test of whether its result is surely wrong. */
  Predicate<Object> read(String key) {
    List<Optional<Object>> values = of(key).stream().map(Change::value).toList();
    long begun = changes;
    return value ->
        last.getOrDefault(key, 0L) <= begun
            && !values.contains(Optional.ofNullable(JsonValue.canonical(value)));
  }
}
