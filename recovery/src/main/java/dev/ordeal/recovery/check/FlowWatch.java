package dev.ordeal.recovery.check;

import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.RecoveryRule;
import dev.ordeal.recovery.Rule;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.flows.Fit;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.flows.FlowRun;
import dev.ordeal.runner.cells.RecoveryResult;
import java.util.List;
import java.util.Optional;

/**
 * Sends flows to see whether a stack works, where its tests are too slow to ask again and again.
 * Flows can only let it pass. Whatever else they see, the tests must see too.
 */
final class FlowWatch {
  private static final long SECOND = 1_000_000_000L;
  private static final long LONGEST_DELAY_NANOS = 60 * SECOND;

  /** A rule that has decided. */
  record Judged(RecoveryRule rule, RecoveryResult result) {}

  private final RunningCopy copy;
  private final TestRuns runs;
  private final FlowSource source;
  private final List<Flow> flows;
  private boolean hasFailed;
  private boolean hasEverWorked;

  /** Creates a watch. Without flows, it sees nothing and waits for nothing. */
  FlowWatch(RunningCopy copy, TestRuns runs, FlowSource source, List<Flow> flows) {
    this.copy = copy;
    this.runs = runs;
    this.source = source;
    this.flows = flows;
  }

  boolean hasFlows() {
    return !flows.isEmpty();
  }

  /** Returns the error of the first flow that does not work. */
  Optional<String> failure() {
    Optional<String> error =
        flows.stream()
            .map(this::send)
            .filter(user -> !user.hasWorked())
            .findFirst()
            .map(user -> user.taken().getLast().words());
    hasFailed |= error.isPresent();
    hasEverWorked |= error.isEmpty();
    return error;
  }

  boolean haveAlwaysFailed() {
    return hasFailed && !hasEverWorked;
  }

  /** An answer may lack a word by chance, if a background job was quicker than usual. */
  private FlowRun send(Flow flow) {
    FlowRun user = source.users().through(flow, source.client());
    return !user.hasWorked() && user.taken().getLast().fit() == Fit.LACKING
        ? source.users().through(flow, source.client())
        : user;
  }

  /**
   * Follows a rule, and returns its pass if the flows work by some time and keep working.
   *
   * @param crashes gets the services that have crashed meanwhile
   */
  Optional<Judged> follow(
      RecoveryRule rule,
      long untilNanos,
      RecoveryEvidence evidence,
      List<Observation.Exit> crashes) {
    rule.hearFlows();
    for (boolean hasWorked = false; ; ) {
      long beganNanos = copy.now();
      Optional<String> error = failure();
      Observation round = new Observation(beganNanos, copy.now(), 0, error, "", runs.newExits());
      crashes.addAll(round.endings());
      if (round.isGood()
          ? !hasWorked && beganNanos > untilNanos
          : hasWorked || copy.now() >= untilNanos) {
        return Optional.empty();
      }
      hasWorked |= round.isGood();
      Rule.Next next = rule.after(round);
      evidence.observed(rule, round, next);
      if (!(next instanceof Rule.RunAt later)) {
        return next instanceof Rule.Done(RecoveryResult result) && result.outcome().isPass()
            ? Optional.of(new Judged(rule, result))
            : Optional.empty();
      }
      copy.sleepUntil(later.nanos());
    }
  }

  /**
   * Puts a run of the tests off while the flows fail, for at most a minute and until a given time.
   */
  void awaitWorking(long untilNanos) {
    long endNanos = Math.min(untilNanos, copy.now() + LONGEST_DELAY_NANOS);
    while (copy.now() < endNanos && failure().isPresent()) {
      copy.sleepUntil(Math.min(endNanos, copy.now() + 2 * SECOND));
    }
  }
}
