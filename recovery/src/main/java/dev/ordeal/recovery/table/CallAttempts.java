package dev.ordeal.recovery.table;

import dev.ordeal.recovery.table.Job.Kind;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.search.CallRow;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.walk.WalkStep;
import java.util.Optional;
import java.util.Set;

/** Turns the trials of a broken call into its entry on the page. */
final class CallAttempts {
  private CallAttempts() {}

  /**
   * Returns what a question has shown so far.
   *
   * @param blocked the pairs of services in which another call accounts for a batch that has failed
   */
  static CallRow.Attempt of(Question call, WalkStep.BreakCall step, Set<String> blocked) {
    CallFault way = step.way();
    Optional<String> suspicion =
        call.report(Kind.SHARED)
            .filter(look -> !look.isPass())
            .flatMap(Report::finding)
            .map(Diagnosis::title)
            .or(call::evidence);
    if (call.answer().isEmpty()) {
      suspicion =
          suspicion.or(() ->
              call.forgottenSuspicion().filter(any -> !blocked.contains(call.fault().target())));
      return new CallRow.Attempt(
          way,
          suspicion.isPresent() ? CallRow.State.SUSPECTED : CallRow.State.LEFT_OUT,
          suspicion.orElse(""));
    }
    RecoveryResult result = call.answer().get().result();
    Optional<String> finding = call.answer().get().trial().finding().map(Diagnosis::title);
    if (result.outcome().isFailure()) {
      return new CallRow.Attempt(way, CallRow.State.FAILED, finding.orElseThrow());
    } else if (!result.outcome().isPass()) {
      String which = result.otherCause() == OtherCause.LEFTOVERS ? "" : step.call().words() + ". ";
      return new CallRow.Attempt(way, CallRow.State.UNCLEAR, which + result.words());
    } else if (result.details().brokenCalls() == 0) {
      return new CallRow.Attempt(way, CallRow.State.NOT_MET, "");
    } else if (finding.isPresent()) {
      return new CallRow.Attempt(way, CallRow.State.WARNING, finding.get());
    } else if (suspicion.isPresent()
        && call.report(Kind.ALONE).isPresent()
        // A first look is too brief for a caller that backs off.
        && call.report(Kind.SHARED).filter(look -> look.outcome() == Outcome.BROKEN).isEmpty()) {
      return new CallRow.Attempt(way, CallRow.State.NOT_CONFIRMED, suspicion.get());
    }
    return new CallRow.Attempt(
        way, result.passedInFault() ? CallRow.State.HANDLED : CallRow.State.RECOVERED, "");
  }
}
