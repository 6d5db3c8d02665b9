package dev.ordeal.runner.cells;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import dev.ordeal.history.text.Json;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.UserImpact;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether ordinary tests passed again after the faults of a trial. It is the last operation of the
 * history.
 *
 * @param millis the time from the last fault until they passed, or until the check gave up
 * @param cause tells failures apart
 * @param passedInFault whether a whole run passed while a fault was in force
 * @param runs how often the tests ran from the first fault on, before any restart
 * @param settledMillis the time from the first fault until the result of those runs stopped
 *     changing
 * @param wrongItems how many of the {@code items} were lost or doubled
 * @param otherCause what else than the stack may explain it
 */
public record RecoveryResult(
    Outcome outcome,
    long millis,
    String words,
    String cause,
    boolean passedInFault,
    int runs,
    long settledMillis,
    int wrongItems,
    int items,
    Details details,
    OtherCause otherCause) {
  static final String FUNCTION = "recover";

  /** What else than the stack may explain a result. */
  public enum OtherCause {
    NONE,
    /** The tests have failed and passed in turn. */
    FLAKY_TESTS,
    /** The tests may fail on what their own interrupted run has left. */
    LEFTOVERS,
    /** The requests that Ordeal repeats have stopped the tests. */
    TRAFFIC,
    /** The user's command has failed, or has changed nothing. */
    NO_EFFECT
  }

  /**
   * What was seen beside the result.
   *
   * @param stops what graceful stops did, such as {@code 3 dropped}
   * @param diagnoses one for a failure
   * @param output all of the run of the tests that the words quote
   * @param jobs the services that ended with exit code 0 before any fault
   * @param caveats how the result may differ on Docker
   * @param marks the words that follow the time in its cell, such as {@code late}
   * @param warnings what the stack has done wrong, although it has recovered
   * @param brokenCalls how often a call was broken
   * @param impacts what users saw, if there was a fault
   * @param hadStandby whether a client had moved to another service when the tests passed in a
   *     fault
   */
  public record Details(
      String stops,
      List<Diagnosis> diagnoses,
      String output,
      List<String> jobs,
      List<String> caveats,
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> marks,
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<Diagnosis> warnings,
      @JsonSetter(nulls = Nulls.AS_EMPTY) int brokenCalls,
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<UserImpact> impacts,
      @JsonSetter(nulls = Nulls.AS_EMPTY) boolean hadStandby) {
    public static final Details NONE = of(List.of(), "", List.of(), List.of());

    public static Details of(
        List<Diagnosis> diagnoses, String output, List<String> marks, List<String> caveats) {
      return new Details(
          "", diagnoses, output, List.of(), caveats, marks, List.of(), 0, List.of(), false);
    }

    /** Returns the few words that its cell has beside the result. */
    public String brief() {
      return Stream.concat(marks.stream(), Stream.of(stops).filter(words -> !words.isEmpty()))
          .collect(Collectors.joining(", "));
    }
  }

  /** Every wait is at least this much longer than what was measured or asked for. */
  public static final Duration SLACK = Duration.ofSeconds(30);

  /** The tests must keep passing for this long, until the next heartbeat of most services. */
  public static final long WATCH_NANOS = Duration.ofSeconds(30).toNanos();

  /** Histories of earlier releases have no details, and name no other cause. */
  public RecoveryResult {
    details = Objects.requireNonNullElse(details, Details.NONE);
    otherCause = Objects.requireNonNullElse(otherCause, OtherCause.NONE);
  }

  /** How the check ended. */
  public enum Outcome {
    RECOVERED,
    RECOVERED_AFTER_CRASH,
    BROKEN,
    LOST,
    DOUBLED,
    /** A graceful stop dropped a request or had to kill, which the user has forbidden. */
    DOWNTIME,
    /** It has recovered, but with harm to data, or with a warning that {@code strict} forbids. */
    WARNED,
    /** The tests keep failing, perhaps only because of what their own interrupted run has left. */
    UNCLEAR,
    /** The tests do not pass reliably even without a fault. */
    UNUSABLE_TESTS,
    /** The tests pass while the stack is down. */
    CANNOT_FAIL;

    public boolean isFailure() {
      return List.of(BROKEN, LOST, DOUBLED, DOWNTIME, WARNED).contains(this);
    }

    public boolean isPass() {
      return this == RECOVERED || this == RECOVERED_AFTER_CRASH;
    }

    /** Returns whether the tests can judge no fault at all. */
    public boolean isUnfit() {
      return this == UNUSABLE_TESTS || this == CANNOT_FAIL;
    }
  }

  /** Returns a result without any fault. */
  public static RecoveryResult of(Outcome outcome, String words) {
    return of(outcome, words, OtherCause.NONE);
  }

  public static RecoveryResult of(Outcome outcome, String words, OtherCause otherCause) {
    return new RecoveryResult(outcome, 0, words, "", false, 0, 0, 0, 0, Details.NONE, otherCause);
  }

  /** Returns the failure of a stack that has not started after a fault at its first start. */
  public static RecoveryResult ofFirstStart(String cause, long millis, String words) {
    return new RecoveryResult(
        Outcome.BROKEN,
        millis,
        "No recovery: " + words,
        cause,
        false,
        0,
        0,
        0,
        0,
        Details.NONE,
        OtherCause.NONE);
  }

  /** Tells the error of the failure from those that the restarts after it have caused. */
  public boolean quotes(String error) {
    return words.contains(error);
  }

  /**
   * Returns whether this repeat has passed, and leaves unexplained what a shared stack has shown.
   * That stack is not waited for as long, so a late recovery explains a doubt, but never a loss.
   */
  public boolean contradicts(RecoveryResult suspicion, Duration limit) {
    return outcome.isPass()
        && (suspicion.outcome.isFailure() || millis < limit.plus(SLACK).toMillis());
  }

  /** Returns it with another verdict, and with how many of its items were wrong. */
  public RecoveryResult as(Outcome verdict, String sentence, String kind, int wrong, int all) {
    return new RecoveryResult(
        verdict,
        millis,
        sentence,
        kind,
        passedInFault,
        runs,
        settledMillis,
        wrong,
        all,
        details,
        otherCause);
  }

  /** Returns it for a harm that has been seen directly, whatever else has made the tests fail. */
  public RecoveryResult withoutOtherCause() {
    return new RecoveryResult(
        outcome,
        millis,
        words,
        cause,
        passedInFault,
        runs,
        settledMillis,
        wrongItems,
        items,
        details,
        OtherCause.NONE);
  }

  public RecoveryResult withSentence(String sentence) {
    return as(outcome, words + " " + sentence, cause, wrongItems, items);
  }

  public RecoveryResult with(Details seen) {
    return new RecoveryResult(
        outcome,
        millis,
        words,
        cause,
        passedInFault,
        runs,
        settledMillis,
        wrongItems,
        items,
        seen,
        otherCause);
  }

  /**
   * Returns the step that must pass without a fault, before this failure is blamed on the fault.
   */
  public WalkStep.WatchSuite control() {
    // Writes with an unknown outcome fill a page of the list too.

    return new WalkStep.WatchSuite(
        runs, (settledMillis * 1_000_000 / WATCH_NANOS + 2) * WATCH_NANOS, 2 * items);
  }

  /** Returns the result in a history, if its trial got that far. */
  public static Optional<RecoveryResult> in(History history) {
    return history.events().stream()
        .filter(event -> event.operation().f().equals(FUNCTION))
        .findFirst()
        .map(event ->
            Json.converted(
                () -> Json.JSON.convertValue(event.operation().value(), RecoveryResult.class)));
  }

  public Operation asOperation() {
    return new Operation(
        FUNCTION, null, Json.converted(() -> Json.JSON.convertValue(this, Object.class)));
  }
}
