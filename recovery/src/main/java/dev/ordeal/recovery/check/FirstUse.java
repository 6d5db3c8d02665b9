package dev.ordeal.recovery.check;

import dev.ordeal.environments.InterruptedStart;
import dev.ordeal.recovery.BrokenCall;
import dev.ordeal.recovery.Coordinator;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Breaks a call the first time that a fresh stack makes it. Its caller keeps the result in a volume
 * or in a shared cache, so no restart would make it call again.
 */
final class FirstUse implements DisturbedStart {
  private static final long POLL_NANOS = 200_000_000L;

  private final RunningCopy copy;
  private final WalkStep.BreakCall step;
  private final Duration limit;
  private final Coordinator coordinator;
  private final RecoveryEvidence evidence;
  private final TestRuns runs;
  private Optional<RunRecorder> recorder = Optional.empty();
  private Optional<RecordedRun> calls = Optional.empty();
  private String problem = "";
  private boolean isSuspected;

  /**
   * Prepares a start.
   *
   * @param limit how long the services and jobs may take to start
   */
  FirstUse(
      RunningCopy copy,
      WalkStep.BreakCall step,
      Duration limit,
      Coordinator coordinator,
      RecoveryEvidence evidence,
      TestRuns runs) {
    this.copy = copy;
    this.step = step;
    this.limit = limit;
    this.coordinator = coordinator;
    this.evidence = evidence;
    this.runs = runs;
  }

  @Override
  public Optional<RecoveryResult> startServices() {
    InterruptedStart start =
        copy.containers().interruptStart(step.call().caller(), Integer.MAX_VALUE);
    long untilNanos = copy.now() + limit.toNanos();
    InterruptedStart.State state = start.advance();
    for (;
        state instanceof InterruptedStart.Waiting && copy.now() < untilNanos;
        state = start.advance()) {
      copy.sleepUntil(copy.now() + POLL_NANOS);
    }
    if (!(state instanceof InterruptedStart.Started)) {
      return Optional.of(
          RecoveryResult.of(
              Outcome.UNUSABLE_TESTS, "The stack did not start, although no call was broken."));
    }
    start.disarm();
    recorder = Optional.of(runs.recorder(new CallNames()));
    calls =
        recorder.map(each ->
            each.listenToStart(
                Optional.of(new RecordedRun.Fault(step.way(), call -> call.is(step.call())))));
    return Optional.empty();
  }

  private Optional<RecordedRun.Hit> hit() {
    return calls.flatMap(RecordedRun::hit);
  }

  int hits() {
    return hit().isPresent() ? 1 : 0;
  }

  @Override
  public void observed(Observation run) {
    recorder.ifPresent(RunRecorder::flush);
    problem = run.isGood() ? problem : run.problem();
    if (!run.isGood()
        && !isSuspected
        && hit()
            .filter(hit -> copy.now() - hit.nanos() > RecoveryResult.SLACK.toNanos())
            .isPresent()) {
      isSuspected = true;
      RecoveryResult likely = failure();
      coordinator.tell(new CopyEvent.Suspected(List.of(likely.words())));
      coordinator.tell(evidence.explainEarly(likely));
    }
  }

  @Override
  public Optional<RecoveryResult> resultAfter(RecoveryResult ofTests) {
    recorder.orElseThrow().end(calls.orElseThrow());
    if (ofTests.outcome().isPass()) {
      evidence.add(BrokenCall.withoutHarm(step, hits()));
      return Optional.empty();
    }
    return Optional.of(hit().isPresent() ? failure() : ofTests);
  }

  private RecoveryResult failure() {
    Call call = step.call();
    long hitNanos = hit().orElseThrow().nanos();
    evidence.add(
        new RecoveryEvidence.FailedStart(
            call.caller(),
            step.way().describe(call.caller(), call.dependency(), call.words()),
            hitNanos,
            problem));
    long millis = (copy.now() - hitNanos) / 1_000_000;
    return RecoveryResult.ofFirstStart(
        "no recovery after the first call of " + call.caller(),
        millis,
        "the tests still failed %s s after the call: %s.".formatted(millis / 1_000, problem));
  }
}
