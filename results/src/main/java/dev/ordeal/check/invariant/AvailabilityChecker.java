package dev.ordeal.check.invariant;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import dev.ordeal.history.History;
import java.util.List;

/**
 * Requires that enough operations succeed, in addition to what another checker requires.
 *
 * @param other judges what the operations returned
 * @param least the share of all operations that must be ok, from 0 to 1
 */
public record AvailabilityChecker(Checker other, double least) implements Checker {

  @Override
  public String name() {
    return other.name();
  }

  @Override
  public Verdict check(History history, Budget budget) {
    Verdict verdict = other.check(history, budget);
    List<Call> calls = history.calls();
    long ok = calls.stream().filter(call -> call.outcome() == Call.Outcome.OK).count();
    if (verdict.status() == Verdict.Status.INVALID || ok >= least * calls.size()) {
      return verdict;
    }
    return new Verdict.Invalid(
        "Not available enough: %s of %s succeeded, and %s must. %s"
            .formatted(
                Phrases.number(ok),
                Phrases.count(calls.size(), "operation"),
                least == 1 ? "all" : least + " of them",
                verdict.reason()),
        verdict.findings(),
        null,
        null);
  }
}
