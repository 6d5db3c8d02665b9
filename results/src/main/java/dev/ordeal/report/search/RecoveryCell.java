package dev.ordeal.report.search;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * What a search has seen after one fault of one service.
 *
 * @param millis the longest time to recovery
 * @param words the verdict of its worst trial
 * @param wrongItems how many of the {@code items} of that trial were lost or doubled
 * @param detail a few words for the table, such as {@code 3 dropped}
 * @param diagnoses at most one
 * @param caveats how the result may differ on Docker
 * @param impacts what repeated requests or the tests got during a fault on a real copy; at most one
 */
public record RecoveryCell(
    String service,
    String fault,
    State state,
    long millis,
    String words,
    int wrongItems,
    int items,
    @JsonSetter(nulls = Nulls.AS_EMPTY) String detail,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Diagnosis> diagnoses,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> caveats,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<UserImpact> impacts) {
  public RecoveryCell(String service, String fault, State state, long millis, String words) {
    this(service, fault, state, millis, words, 0, 0, "", List.of(), List.of(), List.of());
  }

  /** From the least to the most telling. */
  public enum State {
    NOT_TRIED,
    NO_EFFECT,
    /** The user's own fault has failed, or has changed nothing. */
    COMMAND_IN_VAIN,
    NO_VERDICT,
    RECOVERED,
    /** The checker of a target or of test commands found nothing. */
    VALID,
    /** The tests passed while the service was down. */
    UNTESTED,
    CRASH,
    /** It has failed so far, and the search has not confirmed or dismissed that. */
    SUSPECTED,
    UNCLEAR,
    DOWNTIME,
    TWICE,
    NEVER,
    LOST,
    INVALID;

    public boolean isFailure() {
      return compareTo(DOWNTIME) >= 0;
    }
  }

  /** Returns the cells of two lists, with the more telling one of each pair. */
  public static List<RecoveryCell> merged(List<RecoveryCell> some, List<RecoveryCell> others) {
    Map<List<String>, RecoveryCell> all = new LinkedHashMap<>();
    for (RecoveryCell each : Tried.both(some, others)) {
      all.merge(List.of(each.service, each.fault), each, RecoveryCell::worse);
    }
    return List.copyOf(all.values());
  }

  private RecoveryCell worse(RecoveryCell other) {
    RecoveryCell told =
        BinaryOperator.maxBy(
                Comparator.comparing(RecoveryCell::state)
                    .thenComparing(each -> !each.detail.isEmpty())
                    .thenComparingLong(RecoveryCell::millis))
            .apply(this, other);
    return new RecoveryCell(
        service,
        fault,
        told.state,
        state == other.state ? Math.max(millis, other.millis) : told.millis,
        told.words,
        told.wrongItems,
        told.items,
        told.detail,
        told.diagnoses,
        told.caveats,
        told.impacts);
  }

  public String line() {
    return service + ", " + fault + ": " + text();
  }

  /** Returns its entry in the table. */
  public String text() {
    String result =
        switch (state) {
          case RECOVERED -> time() + (detail.isEmpty() ? "" : ", " + detail);
          case NEVER -> state.name();
          case COMMAND_IN_VAIN -> "no effect";
          case DOWNTIME, INVALID -> detail.toUpperCase(Locale.ROOT);
          case LOST, TWICE -> state.name() + " " + wrongItems + " of " + items;
          default -> state.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    return caveats.isEmpty() ? result : result + " *";
  }

  private String time() {
    if (fault.equals(RecoveryTable.FIRST_START)) {
      return "ok";
    }
    return impacts.stream().findFirst().map(UserImpact::failingSeconds).orElse(millis / 1_000 + 1)
        + " s";
  }

  /** Returns the style of its badge. */
  public String tone() {
    return switch (state) {
      case RECOVERED, VALID -> "good";
      case NOT_TRIED, NO_EFFECT -> "plain";
      default -> state.isFailure() ? "bad" : "doubtful";
    };
  }
}
