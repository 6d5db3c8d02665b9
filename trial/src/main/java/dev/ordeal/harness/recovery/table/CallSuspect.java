package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.walk.Call;
import dev.ordeal.harness.walk.WalkStep.BreakCall;
import dev.ordeal.report.search.CallRow.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The broken calls that have failed alike at a first look. One fresh copy confirms them all. */
final class CallSuspect {
  /** After this many of them have passed on fresh copies, the rest is not tried there. */
  private static final int MOST_TRIES = 2;

  private final List<BreakCall> steps = new ArrayList<>();
  private final boolean isCostly;
  private String title;
  private int tries;
  private boolean isRunning;
  private boolean isConfirmed;

  /**
   * Creates one without calls.
   *
   * @param isCostly whether each further call that shows it would take a long wait
   */
  CallSuspect(String title, boolean isCostly) {
    this.title = title;
    this.isCostly = isCostly;
  }

  void add(BreakCall step) {
    steps.add(step);
  }

  List<BreakCall> steps() {
    return steps;
  }

  String title() {
    return title;
  }

  State state() {
    if (isConfirmed) {
      return State.FAILED;
    }
    return isRunning || next().isPresent() ? State.SUSPECTED : State.NOT_CONFIRMED;
  }

  /** Returns the call that is to be broken on a fresh copy now. */
  Optional<BreakCall> next() {
    return steps.stream()
        .limit(MOST_TRIES)
        .skip(tries)
        .findFirst()
        .filter(any -> !isRunning && !isConfirmed);
  }

  /** Returns whether further calls of a pair would only show the same again. */
  boolean blocks(Call.Pair pair) {
    return isCostly
        && state() != State.NOT_CONFIRMED
        && steps.stream().anyMatch(each -> each.call().pair().equals(pair));
  }

  void begin() {
    isRunning = true;
    tries++;
  }

  void confirm(String shown) {
    isRunning = false;
    isConfirmed = true;
    title = shown;
  }

  void dismiss() {
    isRunning = false;
  }
}
