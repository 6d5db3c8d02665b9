package dev.ordeal.report.search;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Locale;

/**
 * A failure that a search has found, or a scenario of its known folder. A text that does not apply
 * is empty.
 *
 * @param name such as {@code lost write}
 * @param expectation its kind and cause
 * @param needs the faults and settings of its scenario, in words
 * @param trials how many trials failed in this way and had all that it needs
 * @param file its path in the known folder
 * @param scenario the text of its scenario
 * @param run a failing run, relative to the directory of the search
 * @param command says whether it still fails
 * @param diagnoses one if the tests of a stack have judged it
 */
public record FailureEntry(
    State state,
    String name,
    String expectation,
    String words,
    String needs,
    long trials,
    String file,
    String scenario,
    String run,
    String command,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Diagnosis> diagnoses) {

  /** What it means for the team, the most urgent first. */
  public enum State {
    NEW,
    BACK_AGAIN,
    /** Its scenario cannot be read, or its runs do not say whether it is fixed. */
    NOT_CHECKED,
    KNOWN,
    NO_LONGER_SEEN,
    /** One run has failed, and no second run has confirmed it. */
    SUSPECTED;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    public boolean failsBuild() {
      return this == NEW || this == BACK_AGAIN;
    }

    /** Returns the style of its badge. */
    public String tone() {
      return failsBuild() ? "bad" : this == NO_LONGER_SEEN ? "good" : "doubtful";
    }
  }

  /** Returns its name, with its file if it has one. */
  public String title() {
    String title = diagnoses.stream().map(Diagnosis::title).findFirst().orElse(name);
    return file.isEmpty() ? title : title + " (" + file + ")";
  }

  /** Returns its state, title and needs in one line. */
  public String line() {
    return state.word() + ": " + title() + (needs.isEmpty() ? "" : "; needs " + needs);
  }

  /** Returns its scenario without the comments at the top. */
  public String steps() {
    return scenario.replaceFirst("^(#.*\\R)++", "");
  }

  /** Returns a name for its scenario that no other scenario has, so that a copy replaces none. */
  public String fileName() {
    return "%.120s-%08x.scenario"
        .formatted(name.replaceAll("[^A-Za-z0-9]+", "-"), scenario.hashCode());
  }

  FailureEntry with(long allTrials, String otherRun) {
    return new FailureEntry(
        state,
        name,
        expectation,
        words,
        needs,
        allTrials,
        file,
        scenario,
        otherRun,
        command,
        diagnoses);
  }
}
