package dev.ordeal.recovery;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The items that were handed in around one fault, and how often each was found finished afterwards.
 */
public final class ItemLedger {
  /** Ids have nine digits, so they fit an integer column, and need no quotes in any format. */
  public static final int FIRST_ID = 731_400_001;

  private static final Pattern ID = Pattern.compile("(?<!\\d)\\d{9}(?!\\d)");

  /**
   * What became of the items.
   *
   * @param waitedNanos how long the missing ones were awaited
   * @param lookUpError says why the fate of a missing item is open
   */
  public record Count(
      Map<Integer, Long> acceptedNanos,
      int finished,
      List<Integer> lost,
      List<Integer> doubled,
      long waitedNanos,
      Optional<String> lookUpError) {
    public List<Integer> wrong() {
      return lost.isEmpty() ? doubled : lost;
    }

    /** Returns how many items the wrong ones are among. */
    int all() {
      return lost.isEmpty() && !doubled.isEmpty() ? finished : acceptedNanos.size();
    }

    /** Says how many were wrong. */
    String words() {
      return lost.isEmpty()
          ? "%s of %s items finished more than once".formatted(doubled.size(), all())
          : "%s of %s accepted items did not finish within %s s"
              .formatted(lost.size(), all(), waitedNanos / Watch.SECOND);
    }
  }

  /** When each accepted item was accepted. */
  private final NavigableMap<Integer, Long> accepted = new TreeMap<>();

  private final NavigableMap<Integer, Integer> found = new TreeMap<>();

  /** The error of each item whose last look-up has failed. */
  private final NavigableMap<Integer, String> unanswered = new TreeMap<>();

  /** Notes an item before its outcome is known. Unless it is accepted, it may be missing. */
  public void written(int id) {
    found.put(id, 0);
  }

  public void accepted(int id, long nanos) {
    accepted.put(id, nanos);
  }

  public int size() {
    return found.size();
  }

  /** Reads a list. An item that was found once stays found, since it may expire. */
  public void listed(String output) {
    ID.matcher(output)
        .results()
        .map(id -> Integer.valueOf(id.group()))
        .filter(found::containsKey)
        .collect(Collectors.toMap(id -> id, id -> 1, Integer::sum))
        .forEach((id, times) -> found.merge(id, times, Math::max));
  }

  /** Notes whether a look-up of these items has failed, which does not show that they are lost. */
  public void lookedUp(List<Integer> ids, Optional<String> error) {
    ids.forEach(id -> unanswered.compute(id, (any, earlier) -> error.orElse(null)));
  }

  /** Returns the error of a look-up that has left the fate of a missing item open. */
  public Optional<String> lookUpError() {
    return missing().stream().filter(unanswered::containsKey).map(unanswered::get).findFirst();
  }

  public List<Integer> missing() {
    return accepted.keySet().stream().filter(id -> found.get(id) == 0).toList();
  }

  /** Returns how often a list names an item at most. */
  public int mentions() {
    return found.values().stream().max(Integer::compare).orElse(0);
  }

  /**
   * Counts the items.
   *
   * @param usualMentions how often a list names an item that is finished once; empty if doubles are
   *     allowed
   */
  public Count count(OptionalInt usualMentions, long waitedNanos) {
    return new Count(
        accepted,
        (int) found.values().stream().filter(times -> times > 0).count(),
        missing().stream().filter(id -> !unanswered.containsKey(id)).toList(),
        found.keySet().stream()
            .filter(
                id -> usualMentions.isPresent() && found.get(id) >= 2 * usualMentions.getAsInt())
            .toList(),
        waitedNanos,
        lookUpError());
  }
}
