package dev.ordeal.report.search;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * What a search has seen after one fault of one service.
 *
 * <p>This type is internal.
 *
 * @param millis the longest time to recovery
 * @param words the verdict of its worst trial
 * @param wrongItems how many of the {@code items} of that trial were lost or doubled
 */
public record RecoveryCell(
    String service,
    String fault,
    State state,
    long millis,
    String words,
    int wrongItems,
    int items) {
  public RecoveryCell(String service, String fault, State state, long millis, String words) {
    this(service, fault, state, millis, words, 0, 0);
  }

  /** From the least to the most telling. */
  public enum State {
    NOT_TRIED,
    NO_EFFECT,
    NO_VERDICT,
    RECOVERED,
    /** The tests passed while the service was down. */
    UNTESTED,
    CRASH,
    UNCLEAR,
    TWICE,
    NEVER,
    LOST
  }

  /** Returns the cells of two lists, with the more telling one of each pair. */
  public static List<RecoveryCell> merged(List<RecoveryCell> some, List<RecoveryCell> others) {
    Map<List<String>, RecoveryCell> all = new LinkedHashMap<>();
    for (RecoveryCell each : Tried.both(some, others)) {
      all.merge(
          List.of(each.service, each.fault),
          each,
          BinaryOperator.maxBy(
              Comparator.comparing(RecoveryCell::state).thenComparingLong(RecoveryCell::millis)));
    }
    return List.copyOf(all.values());
  }

  public String line() {
    return service + ", " + fault + ": " + text();
  }

  /** Returns its entry in the table. */
  public String text() {
    return switch (state) {
      case RECOVERED -> (millis / 1_000 + 1) + " s";
      case NEVER -> state.name();
      case LOST, TWICE -> state.name() + " " + wrongItems + " of " + items;
      default -> state.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    };
  }

  /** Returns the style of its badge. */
  public String tone() {
    return switch (state) {
      case RECOVERED -> "good";
      case NEVER, LOST, TWICE -> "bad";
      case NOT_TRIED, NO_EFFECT -> "plain";
      default -> "doubtful";
    };
  }
}
