package dev.ordeal.recovery.check;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.InterruptedStart;
import dev.ordeal.recovery.Coordinator;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Follows a first start in which a service or job is killed. The tests begin only after that kill,
 * so that it cannot interrupt them or their set-up.
 */
final class FirstStart implements DisturbedStart {
  private static final long POLL_NANOS = 200_000_000L;
  private static final long LEAST_QUIET_NANOS = 10_000_000_000L;

  /** A service that polls never falls quiet, and is followed for this many times as long. */
  private static final int LONGEST_WATCH = 4;

  private final RunningCopy copy;
  private final WalkStep.InterruptStart step;
  private final InterruptedStart start;
  private final Duration limit;
  private final Coordinator coordinator;
  private final RecoveryEvidence evidence;
  private final Consumer<String> killed;
  private final long beganNanos;

  /** Without a call for this long, the service has finished its start. */
  private final long quietNanos;

  private Optional<Long> allStartedNanos = Optional.empty();
  private long lastCallNanos;
  private int calls;
  private boolean isKillTold;
  private boolean isSuspected;
  private Optional<Observation> lastRun = Optional.empty();

  /**
   * Begins to follow a start.
   *
   * @param limit how long the services and jobs may take to start, beyond twice their usual time
   * @param killed hears of the kill
   */
  FirstStart(
      RunningCopy copy,
      WalkStep.InterruptStart step,
      Duration limit,
      Coordinator coordinator,
      RecoveryEvidence evidence,
      Consumer<String> killed) {
    this.killed = killed;
    this.copy = copy;
    this.step = step;
    start = copy.containers().interruptStart(step.service(), step.call());
    this.limit = limit;
    this.coordinator = coordinator;
    this.evidence = evidence;
    beganNanos = copy.now();
    quietNanos =
        coordinator
            .firstBaseline()
            .map(first -> Math.max(LEAST_QUIET_NANOS, first.startLength().toNanos()))
            .orElse(RecoveryResult.SLACK.toNanos());
  }

  @Override
  public Optional<RecoveryResult> startServices() {
    while (true) {
      InterruptedStart.State state = start.advance();
      long now = copy.now();
      if (start.killedAtNanos().isPresent() && !isKillTold) {
        isKillTold = true;
        String words =
            "%s is killed at call %s, and starts again".formatted(step.service(), step.call());
        evidence.timeline().add(start.killedAtNanos().get(), words);
        killed.accept(words);
      }
      if (state instanceof InterruptedStart.Failed failure) {
        return Optional.of(failure(failure.words()));
      } else if (state instanceof InterruptedStart.Waiting waiting) {
        if (now - start.killedAtNanos().orElse(beganNanos) > limit.toNanos() + 2 * quietNanos) {
          return Optional.of(failure(waiting.words()));
        }
        suspectIfLong(waiting.words());
      } else if (isKillTold || hasFinishedItsCalls(now)) {
        start.disarm();
        return Optional.empty();
      }
      copy.sleepUntil(now + POLL_NANOS);
    }
  }

  private boolean hasFinishedItsCalls(long now) {
    if (allStartedNanos.isEmpty() || start.calls() > calls) {
      allStartedNanos = allStartedNanos.or(() -> Optional.of(now));
      calls = start.calls();
      lastCallNanos = now;
    }
    return calls < step.call()
        && (now - lastCallNanos > quietNanos
            || now - allStartedNanos.get() > LONGEST_WATCH * quietNanos);
  }

  @Override
  public void observed(Observation run) {
    lastRun = Optional.of(run);
    if (!run.isGood()) {
      suspectIfLong(run.problem());
    }
  }

  private void suspectIfLong(String problem) {
    long nanos = sinceKill();
    if (!isSuspected && nanos > RecoveryResult.SLACK.toNanos() + quietNanos) {
      isSuspected = true;
      coordinator.tell(new CopyEvent.Suspected(List.of(symptom(problem))));
      if (isKillTold && !coordinator.equals(Coordinator.NONE)) {
        coordinator.tell(evidence.explainEarly(failure(problem)));
      }
    }
  }

  private long sinceKill() {
    return start.killedAtNanos().map(nanos -> copy.now() - nanos).orElse(0L);
  }

  private String symptom(String problem) {
    return "the stack has not started %s s after %s was killed at its first start: %s."
        .formatted(sinceKill() / 1_000_000_000L, step.service(), problem);
  }

  @Override
  public Optional<RecoveryResult> resultAfter(RecoveryResult ofTests) {
    if (!ofTests.outcome().isPass()) {
      return Optional.of(
          failure(
              lastRun
                  .filter(run -> !run.isGood())
                  .map(Observation::problem)
                  .orElse(ofTests.words())));
    }
    return isKillTold
        ? Optional.empty()
        : Optional.of(
            RecoveryResult.of(
                Outcome.RECOVERED,
                "At its first start, %s made only %s, and so was not killed."
                    .formatted(step.service(), Phrases.count(start.calls(), "call"))));
  }

  private RecoveryResult failure(String problem) {
    if (!isKillTold) {
      return RecoveryResult.of(
          Outcome.UNUSABLE_TESTS,
          "The stack did not start, although nothing was killed: " + problem + ".");
    }
    evidence.add(
        new RecoveryEvidence.FailedStart(
            step.service(),
            "%s was killed at its call number %s to its dependencies, and was started again"
                .formatted(step.service(), step.call()),
            start.killedAtNanos().orElseThrow(),
            problem));
    return RecoveryResult.ofFirstStart(
        "no start after a kill at the first start of " + step.service(),
        sinceKill() / 1_000_000,
        symptom(problem));
  }
}
