package dev.ordeal.runner.owntests;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Findings;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.history.Call;
import dev.ordeal.history.Event;
import dev.ordeal.history.History;
import dev.ordeal.runner.cells.RecoveryResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Judges the history of test commands. A command's key is its name, and its result the end of its
 * output. It fails if it exits with an error, and its outcome is unknown if it is killed.
 */
public final class CommandChecker implements Checker {
  /** An assertion that has failed; its key is its message. */
  static final String ASSERT = "assert";

  /** Its error says why the trial proves nothing. */
  static final String DOUBT = "doubt";

  /** The last operation. Its value says for each thing that must happen once whether it did. */
  static final String SOMETIMES = "sometimes";

  @Override
  public String name() {
    return TestCommandsTarget.NAME;
  }

  @Override
  public Verdict check(History history, Budget budget) {
    List<Call> runs = calls(history, TestCommandsTarget.RUN).toList();
    long passed = runs.stream().filter(call -> call.outcome() == Call.Outcome.OK).count();
    long errors = runs.stream().filter(call -> call.outcome() == Call.Outcome.FAIL).count();
    Findings findings = Findings.of(name(), runs.size(), runs.size() - passed - errors, 0);
    if (runs.stream().anyMatch(call -> CommandHistory.SUITE.equals(call.operation().key()))
        || RecoveryResult.in(history).isPresent()) {
      return RecoveryResult.in(history)
          .map(result -> ofRecovery(result, history, findings))
          .orElse(new Verdict.Unknown("The trial ended before the tests could show a recovery."));
    }
    Optional<Call> failed =
        Stream.concat(calls(history, ASSERT), runs.stream())
            .filter(call -> call.outcome() == Call.Outcome.FAIL)
            .findFirst();
    if (failed.isPresent()) {
      return invalid(failed.get(), findings);
    }
    Optional<String> doubt = calls(history, DOUBT).map(Call::error).findFirst();
    if (doubt.isPresent()) {
      return new Verdict.Unknown(doubt.get());
    }
    if (calls(history, SOMETIMES).findAny().isEmpty()) {
      return new Verdict.Unknown("The test commands did not come to their end.");
    }

    return new Verdict.Valid(
        Phrases.count(passed, "test command") + " passed, and no assertion failed.",
        findings,
        List.of());
  }

  private static Verdict ofRecovery(RecoveryResult result, History history, Findings findings) {
    return switch (result.outcome()) {
      case RECOVERED, RECOVERED_AFTER_CRASH ->
          new Verdict.Valid(result.words(), findings, List.of());
      case UNCLEAR, UNUSABLE_TESTS, CANNOT_FAIL -> new Verdict.Unknown(result.words());
      case BROKEN, LOST, DOUBLED, DOWNTIME, WARNED ->
          new Verdict.Invalid(
              result.words(),
              findings,
              null,
              new Anomaly(
                  result.cause(),
                  result.words(),
                  calls(history, TestCommandsTarget.RUN)
                      .filter(call ->
                          call.outcome() == Call.Outcome.FAIL && result.quotes(call.error()))
                      .reduce((earlier, later) -> later)
                      .stream()
                      .map(call -> new Anomaly.Involved("failed", call))
                      .toList()));
    };
  }

  private static Verdict invalid(Call call, Findings findings) {
    String what = call.operation().f().equals(ASSERT) ? "failed assertion" : "failed command";
    String headline = Phrases.capitalized(what) + ": " + call.error().replaceFirst("\\.?$", ".");
    // The kind tells failures apart, and is part of a line of their scenarios.
    String kind = what + " " + call.operation().key().replaceAll("\\s+", " ");
    return new Verdict.Invalid(
        headline,
        findings,
        null,
        new Anomaly(kind.strip(), headline, List.of(new Anomaly.Involved("failed", call))));
  }

  private static Stream<Call> calls(History history, String function) {
    return history.calls().stream().filter(call -> call.operation().f().equals(function));
  }

  /** Returns for each thing that must happen in some trial whether it did in this one. */
  public static SortedMap<String, Boolean> reached(History history) {
    SortedMap<String, Boolean> reached = new TreeMap<>();
    for (Event event : history.events()) {
      if (event.operation().f().equals(SOMETIMES)
          && event.operation().value() instanceof Map<?, ?> all) {
        all.forEach((name, held) -> reached.put(name.toString(), Boolean.TRUE.equals(held)));
      }
    }
    return reached;
  }
}
