package dev.ordeal.recovery.overlaps;

import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Optional;

/**
 * A run of a flow in which a copy has overlapped its requests.
 *
 * @param waiting the request that got no answer while the copy was held, so that Ordeal let the
 *     copy go on
 * @param sharesConnection whether another call has queued behind the held reply
 * @param flow names its requests
 */
public record Overlapped(
    WalkStep.Overlap step,
    RunAnswers answers,
    long heldNanos,
    Optional<Call.Request> waiting,
    boolean sharesConnection,
    String flow) {
  RunAnswers.Answered copy() {
    return answers.copy().orElseThrow();
  }

  /** Returns the requests of the tests that may have met the copy. */
  List<RunAnswers.Answered> during() {
    return answers.span(step.from(), step.until());
  }

  /** Returns the requests that have begun after the copy was answered. */
  List<RunAnswers.Answered> later() {
    return answers.after(step.until());
  }

  /** Returns the copy's calls up to the one whose reply was held. */
  List<Call> callsUntilHeld() {
    return copy()
        .calls()
        .subList(
            0, copy().calls().indexOf(step.call().at(Optional.empty(), step.call().number())) + 1);
  }
}
