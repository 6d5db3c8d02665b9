package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryResult.Outcome;
import dev.ordeal.harness.walk.Call;
import dev.ordeal.harness.walk.WalkStep.BreakCall;
import dev.ordeal.report.search.CallRow.State;
import dev.ordeal.report.search.Diagnosis;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The broken calls that have shown the same failure or warning at a first look. One fresh copy
 * confirms them all.
 */
final class CallSuspect {
  /** After this many of them have passed on fresh copies, the rest is not tried there. */
  private static final int MOST_TRIES = 2;

  private final List<BreakCall> steps = new ArrayList<>();
  private final RecoveryResult first;
  private Diagnosis finding;
  private int tries;
  private boolean isRunning;
  private boolean isConfirmed;
  private boolean isFailure;

  /** Creates one from a result with a {@link #findingOf finding}. */
  CallSuspect(RecoveryResult first) {
    this.first = first;
    finding = findingOf(first).orElseThrow();
    isFailure = first.outcome().isFailure();
  }

  /** Returns the failure of a result, or else its first warning. */
  static Optional<Diagnosis> findingOf(RecoveryResult result) {
    return Stream.concat(
            result.details().diagnoses().stream(), result.details().warnings().stream())
        .findFirst();
  }

  Outcome outcome() {
    return first.outcome();
  }

  List<BreakCall> steps() {
    return steps;
  }

  String title() {
    return finding.title();
  }

  State state() {
    if (!isFailure) {
      return State.WARNING;
    }
    if (isConfirmed) {
      return State.FAILED;
    }
    return isRunning || next().isPresent() ? State.SUSPECTED : State.NOT_CONFIRMED;
  }

  /**
   * Returns the call that is to be broken on a fresh copy now. Of the warnings, only a crash may be
   * due to the faults before it.
   */
  Optional<BreakCall> next() {
    return steps.stream()
        .limit(outcome() == Outcome.RECOVERED ? 0 : MOST_TRIES)
        .skip(tries)
        .findFirst()
        .filter(any -> !isRunning && !isConfirmed);
  }

  /** Returns whether it is a warning that no fresh copy has shown again. */
  boolean isDoubtfulWarning() {
    return !isFailure && tries > 0 && !isRunning && !isConfirmed;
  }

  /** Returns whether further calls of a pair would each take a long wait to show the same again. */
  boolean blocks(Call.Pair pair) {
    return (outcome() == Outcome.BROKEN || first.wrongItems() > 0)
        && state() != State.NOT_CONFIRMED
        && steps.stream().anyMatch(each -> each.call().pair().equals(pair));
  }

  void begin() {
    isRunning = true;
    tries++;
  }

  /** Hears the result of a fresh copy, and returns whether that confirms it. */
  boolean learn(RecoveryResult again) {
    isRunning = false;
    if (again.outcome().isFailure()) {
      isFailure = true;
      finding = findingOf(again).orElseThrow();
    }
    isConfirmed = findingOf(again).filter(each -> each.group().equals(finding.group())).isPresent();
    return isConfirmed;
  }
}
