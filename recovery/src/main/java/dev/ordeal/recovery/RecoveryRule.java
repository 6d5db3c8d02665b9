package dev.ordeal.recovery;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.Containers;
import dev.ordeal.model.Next;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a stack has recovered from its faults, and if not, which service is stuck.
 *
 * <p>The caller must not believe {@link Outcome#BROKEN} before the {@link RecoveryResult#control}
 * has passed on a fresh stack.
 */
public final class RecoveryRule implements Rule {
  private static final Pattern ERROR_STATUS =
      Pattern.compile("(?<![\\w./-])[45]\\d\\d(?![\\w/-]|\\.\\d| ?ms\\b)");

  /** What a service answers if a name is taken, or a record is locked or in another state. */
  private static final Set<String> REFUSALS_OF_LEFTOVERS =
      Set.of("400", "403", "409", "412", "422", "423");

  /**
   * What happened from the first fault to the end of the last.
   *
   * @param runs the runs of the tests meanwhile
   * @param crashes the services that crashed meanwhile
   * @param passedInFault whether a whole run passed while a fault was in force
   */
  public record Faults(
      long beganNanos,
      long endedNanos,
      List<Observation> runs,
      List<Observation.Exit> crashes,
      boolean passedInFault) {}

  private static final long TOLD_WAIT = 3 * Watch.SECOND;
  private static final String WAITED =
      "This time leaves out a wait for the tests, which were busy with another copy. The stack may have recovered during that wait; --threads 1 gives the exact time.";

  private enum Phase {
    WAITING,
    RESTARTING_IN_TURN,
    /** The faults were repeated, and the stack gets as long as after any restart. */
    WAITING_AGAIN,
    RESTARTING_ALONE
  }

  private final Baseline baseline;
  private final Faults faults;
  private final Duration limit;
  private final boolean keepsNoData;
  private final boolean needsOnePass;
  private final List<String> suspects;
  private final Supplier<Optional<String>> known;
  private final List<String> restarted = new ArrayList<>();
  private final Watch first;
  private Watch watch;
  private Optional<String> stuck = Optional.empty();
  private Phase phase = Phase.WAITING;
  private boolean repeatsFaults = true;
  private boolean doFlowsFail;
  private String judge = "The tests passed";

  /**
   * Creates the rule.
   *
   * @param suspects the services to restart, the likeliest first
   * @param known the service that another copy has found stuck, once there is one. It is restarted
   *     first, and if that helps, the faults are not repeated to make sure
   * @param keepsNoData whether an interrupted run can leave nothing behind, as with health checks
   */
  public RecoveryRule(
      Baseline baseline,
      Faults faults,
      Duration limit,
      Patience patience,
      List<String> suspects,
      Supplier<Optional<String>> known,
      boolean keepsNoData) {
    this.baseline = baseline;
    this.faults = faults;
    this.limit = limit;
    this.known = known;
    this.keepsNoData = keepsNoData;
    needsOnePass = patience == Patience.FIRST_LOOK;
    this.suspects = new ArrayList<>(patience == Patience.LIMIT ? List.of() : suspects);
    first = new Watch(baseline, patience.of(limit, baseline).toNanos(), false);
    watch = first;
  }

  /**
   * Has it believe the restart that helps, since its faults cannot be injected into this stack
   * again.
   */
  public void forgoRepeat() {
    repeatsFaults = false;
  }

  /**
   * Sets whether flows have failed ever since the fault, from before any run of the tests.
   * Leftovers of the tests cannot explain that.
   */
  public void setFlowsFail(boolean fail) {
    doFlowsFail = fail;
  }

  /** Has it say that its runs are those of flows. */
  public void hearFlows() {
    judge = "The requests of the tests worked";
  }

  /** Returns whether a run has failed or a service has crashed since the first fault. */
  boolean hasSeenTrouble() {
    return !faults.crashes().isEmpty() || !allRuns().allMatch(Observation::isGood);
  }

  @Override
  public Next after(Observation run) {
    watch.add(run);
    if (needsOnePass ? run.isGood() : watch.hasRecovered()) {
      return switch (phase) {
        case WAITING -> recovered();
        case RESTARTING_IN_TURN -> repaired();
        // The stack may have healed by itself during the restart, unless that service was down.
        case WAITING_AGAIN ->
            first.last().down().equals(restarted)
                ? stuck()
                : unnamed("The same fault did not break the stack again.");
        case RESTARTING_ALONE -> stuck();
      };
    }
    if (!watch.hasFailed()) {
      return new RunAt(isAtLimit() ? limitNanos() : watch.nextRunNanos());
    }
    return switch (phase) {
      case WAITING ->
          suspects.isEmpty()
              ? failed(Outcome.UNCLEAR, Phrases.capitalized(symptom()), "")
              : restartNext();
      case RESTARTING_IN_TURN -> suspects.isEmpty() ? noRestartHelps() : restartNext();
      case WAITING_AGAIN -> restart(Phase.RESTARTING_ALONE);
      case RESTARTING_ALONE ->
          unnamed(
              "Restarting only %s did not help, so several are stuck, or the stack needs a higher recovery-limit."
                  .formatted(suspect()));
    };
  }

  private Next repaired() {
    if (mayHaveForgottenLeftovers()) {
      return failed(
          Outcome.UNCLEAR,
          "%s They passed once %s was restarted, but it may only have forgotten what their own interrupted run left behind."
              .formatted(Phrases.capitalized(symptom()), suspect()),
          "");
    }
    return !repeatsFaults || restarted.equals(known.get().stream().toList())
        ? stuck()
        : enter(Phase.WAITING_AGAIN, baseline.longestWait(), new RepeatFaults());
  }

  /** A service that runs and refuses the tests, as it did not at first, may be right to do so. */
  private boolean mayHaveForgottenLeftovers() {
    Observation last = first.last();
    List<String> statuses = errorStatuses(last.output());
    return !keepsNoData
        && !first.keepsReturning()
        && last.testError().isPresent()
        && last.endings().isEmpty()
        && last.down().isEmpty()
        && !statuses.isEmpty()
        && REFUSALS_OF_LEFTOVERS.containsAll(statuses)
        && !statuses.equals(errorStatuses(earliestFailure().output()));
  }

  private Observation earliestFailure() {
    return allRuns().filter(run -> run.testError().isPresent()).findFirst().orElseThrow();
  }

  private Next enter(Phase next, long patienceNanos, Next action) {
    phase = next;
    watch = new Watch(baseline, patienceNanos, first.keepsReturning());
    return action;
  }

  private Next restartNext() {
    restarted.add(
        suspects.stream()
            .filter(watch.last().down()::contains)
            .findFirst()
            .or(() -> known.get().filter(suspects::contains))
            .or(() -> suspects.stream().filter(watch.last().unready()::contains).findFirst())
            .orElse(suspects.get(0)));
    suspects.remove(suspect());
    return restart(Phase.RESTARTING_IN_TURN);
  }

  private Next restart(Phase next) {
    return enter(next, baseline.waitAfterRestart(suspect()), new Restart(suspect()));
  }

  private String suspect() {
    return restarted.get(restarted.size() - 1);
  }

  private long recoveryNanos() {
    return Math.max(
        0, first.recoveredAtNanos() - first.firstOfStreak().waitedNanos() - faults.endedNanos());
  }

  private long limitNanos() {
    return faults.endedNanos() + limit.toNanos();
  }

  /** Returns whether the next run is the one that shows if the stack is back within the limit. */
  private boolean isAtLimit() {
    return phase == Phase.WAITING
        && !first.last().isGood()
        && first.last().beganNanos() < limitNanos()
        && first.nextRunNanos() >= limitNanos();
  }

  /** Says so if a stack that has recovered did that after the limit. */
  Optional<String> lateness() {
    return Optional.of(recoveryNanos())
        .filter(nanos -> nanos > limit.toNanos())
        .filter(any -> first.wasBrokenAt(limitNanos()))
        .map(nanos ->
            "they passed again only after %s s, but the recovery-limit is %s"
                .formatted(nanos / Watch.SECOND + 1, Durations.text(limit)));
  }

  private Next recovered() {
    long waited = first.firstOfStreak().waitedNanos();
    long nanos = recoveryNanos();
    boolean isLate = lateness().isPresent();
    boolean hasRelapsed = first.relapses() > 0;
    String words =
        "%s again within %s s%s.%s%s%s"
            .formatted(
                judge,
                nanos / Watch.SECOND + 1,
                isLate ? ", without help but later than the limit of " + Durations.text(limit) : "",
                hasRelapsed ? " Until then they passed only now and then." : "",
                waited < TOLD_WAIT
                    ? ""
                    : " This does not count %s s in which the tests were busy with another copy."
                        .formatted(waited / Watch.SECOND),
                crashes());
    return done(
        crashes().isEmpty() ? Outcome.RECOVERED : Outcome.RECOVERED_AFTER_CRASH,
        nanos,
        words,
        "",
        RecoveryResult.Details.of(
            List.of(),
            "",
            isLate ? List.of("late") : hasRelapsed ? List.of("unsteady") : List.of(),
            waited < TOLD_WAIT ? List.of() : List.of(WAITED)));
  }

  /** Returns the service whose restart has repaired the stack, once the rule has decided. */
  public Optional<String> stuckService() {
    return stuck;
  }

  /** Returns that service already when the first runs after its restart have passed. */
  Optional<String> likelyStuck() {
    return phase == Phase.RESTARTING_IN_TURN
            && watch.seemsRecovered()
            && !first.keepsReturning()
            && !mayHaveForgottenLeftovers()
        ? Optional.of(suspect())
        : stuck;
  }

  /** Returns the result that the rule will give if that service is indeed the stuck one. */
  public Optional<RecoveryResult> likelyResult() {
    return likelyStuck().map(service -> ofStuck(service).result());
  }

  /**
   * Returns the result that the rule will give if the tests go on failing, and no restart helps.
   */
  public Optional<RecoveryResult> resultWithoutRepair() {
    return isWaitingLong() ? Optional.of(noRestartHelps().result()) : Optional.empty();
  }

  /** Returns whether the stack has failed for longer than most that recover, and is not helped. */
  private boolean isWaitingLong() {
    Observation last = first.last();
    // A run that takes no longer than usual may have failed at its beginning.
    long failedNanos = Math.max(last.beganNanos(), last.endedNanos() - baseline.runNanos());
    return phase == Phase.WAITING
        && !last.isGood()
        && failedNanos - faults.endedNanos() >= baseline.suspicionNanos();
  }

  /**
   * Returns how soon the run after a failed one is needed. It may be the one that gives a cell its
   * time, but runs that fail slowly would take all turns, and wait until their result is needed.
   */
  public Urgency urgencyAt(long nowNanos) {
    Observation last = watch.last();
    boolean isSlow = last.endedNanos() - last.beganNanos() > 2 * baseline.runNanos() + TOLD_WAIT;
    return isSlow || isWaitingLong()
        ? Urgency.within(nextDecisionNanos() - nowNanos)
        : Urgency.HIGH;
  }

  /** Returns when a further failed run would next change anything, after a run that has failed. */
  public long nextDecisionNanos() {
    long nanos = watch.deadlineNanos();
    if (phase == Phase.WAITING && first.last().beganNanos() < limitNanos()) {
      nanos = Math.min(nanos, limitNanos());
    }
    return phase == Phase.WAITING && !isWaitingLong()
        ? Math.min(nanos, faults.endedNanos() + baseline.suspicionNanos())
        : nanos;
  }

  /** Returns whether the stack is waited for long, or its first wait is over. */
  public boolean hasFailedLong() {
    return isWaitingLong() || first.hasFailed();
  }

  /** Returns a result without any further run, since other evidence has decided. */
  public RecoveryResult giveUp() {
    return failed(Outcome.UNCLEAR, Phrases.capitalized(symptom()), "").result();
  }

  /** Describes a stack that is waited for long, or is down, with the new errors in its logs. */
  public Optional<List<String>> suspicion(Supplier<Map<String, List<Containers.LogEntry>>> logs) {
    if (!isWaitingLong() && phase == Phase.WAITING) {
      return Optional.empty();
    }
    List<String> lines = new ArrayList<>(List.of(symptom()));
    NewErrors.lines(logs.get(), faults.beganNanos(), first.last().endedNanos())
        .forEach(line -> lines.add(line.label() + ": " + line.text()));
    return Optional.of(lines);
  }

  /** Returns when the tests passed again, or else when they last failed without help. */
  public long backNanos() {
    return first.last().isGood()
        ? faults.endedNanos() + recoveryNanos()
        : first.last().endedNanos();
  }

  /** Returns the last run before any restart. */
  public Observation lastUnaided() {
    return first.last();
  }

  /** Says how long a failure has lasted, and what restarts did. */
  String course() {
    long seconds = (first.last().beganNanos() - faults.endedNanos()) / Watch.SECOND;
    String lasting =
        (first.keepsReturning() ? "failing again and again for " : "still failing after ")
            + (seconds < 120 ? seconds + " s" : seconds / 60 + " min");
    if (restarted.isEmpty()) {
      return lasting;
    }
    return lasting
        + likelyStuck()
            .map("; repaired by a restart of %s"::formatted)
            .orElse(
                wasRepaired()
                    ? "; repaired by restarts of " + String.join(", ", restarted)
                    : "; restarting " + String.join(", ", restarted) + " did not help");
  }

  public boolean wasRepaired() {
    return likelyStuck().isPresent() || phase.compareTo(Phase.WAITING_AGAIN) >= 0;
  }

  private Next stuck() {
    stuck = Optional.of(suspect());
    return ofStuck(suspect());
  }

  private Done ofStuck(String service) {
    return failed(
        Outcome.BROKEN,
        "No recovery: %s %s once %s was restarted.".formatted(symptom(), repair(), service),
        "no recovery without a restart of " + service);
  }

  private Next unnamed(String why) {
    return failed(
        Outcome.BROKEN,
        "No recovery: %s %s after restarts of %s. %s"
            .formatted(symptom(), repair(), String.join(", ", restarted), why),
        "no recovery without restarts");
  }

  private String repair() {
    return first.last().testError().isPresent() ? "They passed" : "The stack recovered";
  }

  private Done noRestartHelps() {
    if (first.keepsReturning()) {
      return failed(
          Outcome.BROKEN,
          "No recovery: " + symptom() + " No restart helped.",
          "no recovery, errors keep returning");
    }
    if (keepsNoData
        || doFlowsFail
        || first.last().testError().isEmpty()
        || !first.last().endings().isEmpty()
        || failsAsAtFirst()) {
      return failed(
          Outcome.BROKEN,
          "No recovery: " + symptom() + " No restart helped.",
          "no recovery, " + withoutNumbers(first.last().identity()));
    }
    return failed(
        Outcome.UNCLEAR,
        "No restart helped, and "
            + symptom()
            + " The cause survives restarts, so it may be a stored lock or lost data. This is a bug in the stack, unless the tests fail on data that their own interrupted run left behind.",
        "");
  }

  /**
   * No run before the first failure was interrupted, so leftovers of the tests did not cause that
   * one. Tests that print nothing always fail alike, which counts only long after the fault.
   */
  private boolean failsAsAtFirst() {
    Observation earliest = earliestFailure();
    boolean isUndisturbed = earliest.beganNanos() - faults.endedNanos() >= limit.toNanos() / 2;
    Function<Observation, String> shown =
        isUndisturbed ? Observation::problem : Observation::output;
    String before = shown.apply(earliest);
    String last = shown.apply(first.last());
    return !withoutNumbers(before).isEmpty()
        && withoutNumbers(before).equals(withoutNumbers(last))
        && errorStatuses(before).equals(errorStatuses(last));
  }

  /** A status of 409 for the tests' own leftover is another failure than the 500 of an outage. */
  private static List<String> errorStatuses(String output) {
    return ERROR_STATUS.matcher(output).results().map(MatchResult::group).toList();
  }

  private static String withoutNumbers(String text) {
    return Stream.of(text.split("\\s+", -1))
        .filter(word -> word.chars().noneMatch(Character::isDigit))
        .collect(Collectors.joining(" "))
        .strip();
  }

  private Stream<Observation> allRuns() {
    return Stream.concat(faults.runs().stream(), first.runs().stream());
  }

  private String symptom() {
    Observation last = first.last();
    long seconds = (last.beganNanos() - faults.endedNanos()) / Watch.SECOND;
    if (last.testError().isEmpty() && !(last.down().isEmpty() && last.unready().isEmpty())) {
      return last.problem() + ", although the tests pass.";
    }
    String what =
        first.keepsReturning()
            ? "errors kept returning, in %s of %s runs within"
                .formatted(
                    first.runs().stream().filter(run -> !run.isGood()).count(), first.runs().size())
            : last.testError().isPresent()
                ? "the tests still failed"
                : "a service was still crashing";
    return "%s %s s after the last fault: %s.%s"
        .formatted(what, seconds, last.problem(), last.exits().isEmpty() ? crashes() : "");
  }

  /** Returns the first crash of each service. */
  List<Observation.Exit> firstCrashes() {
    Map<String, Observation.Exit> firstOfEach = new TreeMap<>();
    Stream.concat(
            faults.crashes().stream(), first.runs().stream().flatMap(run -> run.exits().stream()))
        .filter(exit -> !exit.isUnready())
        .forEach(exit -> firstOfEach.putIfAbsent(exit.service(), exit));
    return List.copyOf(firstOfEach.values());
  }

  private String crashes() {
    return firstCrashes().stream()
        .map(exit -> " " + exit.words() + ".")
        .collect(Collectors.joining());
  }

  private Done failed(Outcome outcome, String words, String cause) {
    return done(
        outcome,
        first.last().beganNanos() - faults.endedNanos(),
        words,
        cause,
        RecoveryResult.Details.NONE);
  }

  private Done done(
      Outcome outcome, long nanos, String words, String cause, RecoveryResult.Details details) {
    return new Done(
        new RecoveryResult(
            outcome,
            nanos / 1_000_000,
            words,
            cause,
            faults.passedInFault(),
            (int) allRuns().count(),
            (first.firstOfStreak().endedNanos() - faults.beganNanos()) / 1_000_000,
            0,
            0,
            details,
            otherCause(outcome)));
  }

  private OtherCause otherCause(Outcome outcome) {
    if (outcome == Outcome.UNCLEAR) {
      return restarted.isEmpty() ? OtherCause.NONE : OtherCause.LEFTOVERS;
    }
    return first.keepsReturning() || (outcome.isPass() && first.haveTestsRelapsed())
        ? OtherCause.FLAKY_TESTS
        : OtherCause.NONE;
  }
}
