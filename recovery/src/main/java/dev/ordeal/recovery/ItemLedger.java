package dev.ordeal.recovery;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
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

  public void found(int id, int times) {
    found.put(id, times);
  }

  /** Leaves out an item whose fate cannot be known. */
  public void forget(int id) {
    accepted.remove(id);
    found.remove(id);
  }

  /**
   * Looks for the missing items again and again. A slow worker has lost nothing, so the limit
   * counts from the last item that has turned up.
   *
   * @param pause waits for some nanoseconds
   */
  public void await(
      Duration limit,
      long leastPauseNanos,
      LongSupplier clock,
      LongConsumer pause,
      Consumer<List<Integer>> look) {
    for (long since = clock.getAsLong(); ; ) {
      List<Integer> before = missing();
      look.accept(before);
      long now = clock.getAsLong();
      since = missing().size() < before.size() ? now : since;
      long left = since + limit.toNanos() - now;
      if (missing().isEmpty() || left <= 0) {
        return;
      }
      pause.accept(Math.min(left, Math.max(leastPauseNanos, (now - since) / 2)));
    }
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
