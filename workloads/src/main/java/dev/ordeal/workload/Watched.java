package dev.ordeal.workload;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * What a client of {@link WatchWorkload} was told: these are all changes with a revision above
 * {@code after} and up to {@code upTo}.
 *
 * @param after the operation's argument, or a later revision if the system has said that it skips
 *     changes
 * @param changes in the order in which they came
 */
public record Watched(long after, long upTo, List<Change> changes) {
  /** A change of the key; one without a value is a deletion. */
  public record Change(long revision, OptionalLong value) {}

  /** Copies the list. */
  public Watched {
    changes = List.copyOf(changes);
  }

  /** Claims nothing beyond the last of the changes. */
  public Watched(long after, List<Change> changes) {
    this(after, changes.stream().mapToLong(Change::revision).reduce(after, Math::max), changes);
  }

  /** Returns the result of the operation. */
  public Map<String, Object> toJson() {
    List<List<Long>> pairs =
        changes.stream()
            .map(each ->
                Arrays.asList(
                    each.revision, each.value.isPresent() ? each.value.getAsLong() : null))
            .toList();
    return new TreeMap<>(Map.of("after", after, "up-to", upTo, "changes", pairs));
  }
}
