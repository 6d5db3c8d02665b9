package dev.ordeal.report.search;

import dev.ordeal.check.explain.Phrases;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * What the failed run of a stack shows about its failure.
 *
 * <p>This type is internal.
 *
 * @param title such as {@code api does not recover after redis is killed}
 * @param group the same for failures that differ only in the kind of fault
 */
public record Diagnosis(String title, String group, List<Line> lines, Symptom symptom) {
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
    ALLOWS_NO_EVICTION;

    public String heading() {
      return Phrases.capitalized(name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }

    public String link() {
      return FIXES + "#" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public Diagnosis with(Line line) {
    return new Diagnosis(title, group, Tried.both(lines, List.of(line)), symptom);
  }

  /** Returns its observations, a line each. */
  public String text() {
    return lines.stream()
        .map(line -> line.label + ": " + line.text)
        .collect(Collectors.joining("\n"));
  }
}
