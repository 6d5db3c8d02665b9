package dev.ordeal.report.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.check.explain.Phrases;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * What the failed run of a stack shows about its failure.
 *
 * @param title such as {@code api does not recover after redis is killed}
 * @param group the same for failures that differ only in the kind of fault
 * @param overlaps one, if overlapping requests have done the harm
 * @param writes one, if a write of a flow is lost or done twice
 */
public record Diagnosis(
    String title,
    String group,
    List<Line> lines,
    Symptom symptom,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<OverlapHistory> overlaps,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<WriteHistory> writes) {
  /** The page of the manual with a section for each symptom. */
  public static final String FIXES = "usual-fixes.md";

  /** One observation, under a label such as {@code api log}. */
  public record Line(String label, String text) {}

  /** What was seen, by the headings of {@link #FIXES}. */
  public enum Symptom {
    NEVER_TRIES_AGAIN,
    TRIES_THE_OLD_ADDRESS,
    WAITS_ON_A_DEAD_CONNECTION,
    RECONNECTS_BUT_STAYS_BROKEN,
    CRASHES,
    NEEDS_A_RESTART,
    NO_RESTART_HELPS,
    DATA_ON_NO_VOLUME,
    LOST_WORK,
    DOUBLED_WORK,
    DROPPED_REQUESTS,
    CONFIRMS_A_LOST_WRITE,
    WAITS_WITHOUT_A_LIMIT,
    RECOVERS_LATE,
    LOSES_EARLIER_DATA,
    FAILS_AFTER_AN_INTERRUPTED_START,
    RESTARTED_BY_ITS_LIVENESS_PROBE,
    ALLOWS_NO_EVICTION,
    ACCEPTED_TWICE,
    LOST_UPDATE,
    OLD_DATA_AFTER_A_WRITE,
    SERVER_ERROR_IN_AN_OVERLAP,
    LEAKS_CONNECTIONS,
    KEEPS_AN_ERROR,
    A_RETRY_REPEATS_A_WRITE,
    LEFT_HALF_DONE,
    BREAKS_WHEN_TIME_PASSES,
    MISSES_A_CHANGE_OF_ITS_SERVER,
    A_POD_STAYS_UNREADY,
    MISSES_ITS_OWN_WRITE,
    RETRIES_WITHOUT_A_PAUSE;

    /** Returns whether it is proven harm to users' data, which fails every search. */
    public boolean isHarm() {
      return List.of(
              LOSES_EARLIER_DATA,
              ACCEPTED_TWICE,
              LOST_UPDATE,
              OLD_DATA_AFTER_A_WRITE,
              A_RETRY_REPEATS_A_WRITE,
              MISSES_ITS_OWN_WRITE)
          .contains(this);
    }

    public String heading() {
      return Phrases.capitalized(name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }

    public String link() {
      return FIXES + "#" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Creates the diagnosis of a fault. */
  public Diagnosis(String title, String group, List<Line> lines, Symptom symptom) {
    this(title, group, lines, symptom, List.of(), List.of());
  }

  public Diagnosis with(Line line) {
    return new Diagnosis(title, group, Tried.both(lines, List.of(line)), symptom, overlaps, writes);
  }

  public Diagnosis with(OverlapHistory history) {
    return new Diagnosis(title, group, lines, symptom, List.of(history), writes);
  }

  public Diagnosis with(WriteHistory history) {
    return new Diagnosis(title, group, lines, symptom, overlaps, List.of(history));
  }

  /** Returns the verdict of a trial whose stack has recovered, and that fails only by this. */
  public String asWarning() {
    String ofFault =
        switch (symptom) {
          case LOSES_EARLIER_DATA -> "Lost data: ";
          case A_RETRY_REPEATS_A_WRITE -> "Repeated write: ";
          case MISSES_ITS_OWN_WRITE -> "Stale read: ";
          default -> "Warning: ";
        };
    return (overlaps.isEmpty() ? ofFault : "Not linearizable: ") + title + ".";
  }

  /** Returns its observations, a line each. */
  public String text() {
    return lines.stream()
        .map(line -> line.label + ": " + line.text)
        .collect(Collectors.joining("\n"));
  }
}
