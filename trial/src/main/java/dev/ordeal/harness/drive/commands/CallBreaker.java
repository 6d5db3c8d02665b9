package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.recovery.BrokenCall;
import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryResult.Outcome;
import dev.ordeal.harness.recovery.RecoveryRule;
import dev.ordeal.harness.recovery.Urgency;
import dev.ordeal.harness.recovery.calls.Answer;
import dev.ordeal.harness.recovery.calls.CallMap;
import dev.ordeal.harness.recovery.calls.Exchange;
import dev.ordeal.harness.recovery.calls.MissedEffect;
import dev.ordeal.harness.recovery.calls.RecordedRun;
import dev.ordeal.harness.recovery.calls.RecordedRun.Fault;
import dev.ordeal.harness.recovery.calls.RecordedRun.Hit;
import dev.ordeal.harness.recovery.calls.SeenCall;
import dev.ordeal.harness.walk.WalkStep.BreakCall;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.report.search.CallFault;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Breaks one call, and later checks whether that has lost a write or stopped the stack. */
final class CallBreaker {
  private static final long SECOND = 1_000_000_000L;

  /** A little longer than {@link BrokenCall#HOLD}, which is a common time-out. */
  private static final long HOLD_NANOS = BrokenCall.HOLD.toNanos() + 2 * SECOND;

  /** A later answer may be a proxy's, whose own time-out is a minute. */
  private static final long LATEST_ANSWER_NANOS = BrokenCall.HOLD.toNanos() - 5 * SECOND;

  private static final long LONGEST_RESENDS_NANOS = 15 * SECOND;

  /** Two reads are over a second apart, so that a time of day differs between their answers. */
  private static final long BETWEEN_READS_NANOS = SECOND + SECOND / 10;

  /** A call that does not come this often in a row is not waited for. */
  private static final int MISSES = 2;

  private final Scheduler scheduler;
  private final RunRecorder recorder;
  private final CallMap map;
  private final BreakCall step;
  private final Duration effectLimit;

  /** The first run in which the call was broken. */
  private Optional<RunRecorder.Ended> broken = Optional.empty();

  private Optional<MissedEffect> missed = Optional.empty();
  private Urgency urgency = Urgency.HIGH;
  private boolean isByPosition;
  private boolean waitedWithoutLimit;

  /** A write whose effect the tests have missed, by a request that must not be sent again. */
  private Optional<MissedEffect> unchecked = Optional.empty();

  private int hits;
  private int runs;
  private int resends;

  /**
   * Prepares a step.
   *
   * @param effectLimit how long the effect of a write may take; zero for a first look
   */
  CallBreaker(
      Scheduler scheduler,
      RunRecorder recorder,
      CallMap map,
      BreakCall step,
      Duration effectLimit) {
    this.scheduler = scheduler;
    this.recorder = recorder;
    this.map = map;
    this.step = step;
    this.effectLimit = effectLimit;
  }

  int hits() {
    return hits;
  }

  /** Takes the step, whose runs of the tests have this urgency. */
  void begin(Urgency ofRuns, Runnable then) {
    urgency = ofRuns;
    run(effectLimit.isZero() ? MISSES : 2 * MISSES, () -> afterRuns(then));
  }

  private void run(int tries, Runnable then) {
    runs++;
    Predicate<SeenCall> target =
        isByPosition
            ? call -> call.standsFor(step.call(), step.position().getAsInt())
            : call -> call.is(step.call());
    recorder.run(
        Optional.of(new Fault(step.way(), target)),
        urgency,
        ended -> {
          recorder.flush();
          Optional<Hit> hit = ended.run().hit();
          Runnable next =
              () -> {
                recorder.end(ended.run());
                if (hit.isPresent() ? hits < step.runs() : tries > 1) {
                  run(hit.isPresent() ? MISSES : tries - 1, then);
                } else {
                  then.run();
                }
              };
          if (hit.isPresent()) {
            hits++;
            broken = broken.or(() -> Optional.of(ended));
          } else {
            isByPosition = !isByPosition && step.position().isPresent();
          }
          if (hit.isPresent() && step.way() == CallFault.HOLD_REPLY) {
            hold(ended.run(), hit.get(), next);
          } else {
            next.run();
          }
        });
  }

  private void hold(RecordedRun run, Hit hit, Runnable then) {
    Polling.await(
        scheduler,
        () -> hasGoneOn(run, hit),
        hit.nanos() + HOLD_NANOS,
        () -> {
          waitedWithoutLimit = !hasGoneOn(run, hit) && !run.isFull();
          then.run();
        });
  }

  /** Some clients give a call up and keep its connection. */
  private boolean hasGoneOn(RecordedRun run, Hit hit) {
    return hit.call().isGivenUp()
        || (step.call().request().isEmpty()
            ? run.hasCallAfter(hit.call())
            : scheduler.now() - hit.nanos() < LATEST_ANSWER_NANOS
                && hit.call().exchange().filter(Exchange::hasEnded).isPresent());
  }

  private void afterRuns(Runnable then) {
    missed =
        broken
            .filter(ended -> ended.tests().testError().isPresent())
            .filter(any -> step.way() != CallFault.HOLD_REPLY && step.runs() == 1)
            .flatMap(ended -> MissedEffect.in(ended.run(), recorder.usual()));
    if (missed.filter(effect -> !recorder.resender().allows(effect.read())).isPresent()) {
      unchecked = missed.filter(effect -> !effect.mayBeOutage());
      missed = Optional.empty();
    }
    Runnable repeat = () -> resendIntoFault(MISSES, scheduler.now() + LONGEST_RESENDS_NANOS, then);
    if (missed.filter(effect -> !effect.mayBeOutage()).isPresent()) {
      // Further requests could bring the effect about, or change what the read gets.
      awaitEffect(scheduler.now(), () -> (missed.get().persists() ? then : repeat).run());
    } else {
      repeat.run();
    }
  }

  private void awaitEffect(long sinceNanos, Runnable then) {
    readAgain(
        isAnswered -> {
          long waited = scheduler.now() - sinceNanos;
          boolean isOver =
              waited >= Math.max(effectLimit.toNanos(), BETWEEN_READS_NANOS)
                  && (missed.get().persists() || !isAnswered);
          if (isOver || missed.get().isExplained()) {
            then.run();
          } else {
            long pause = Math.min(10 * SECOND, Math.max(BETWEEN_READS_NANOS, waited / 4));
            scheduler.schedule(scheduler.now() + pause, () -> awaitEffect(sinceNanos, then));
          }
        });
  }

  private void readAgain(Consumer<Boolean> then) {
    recorder.attach();
    recorder.resend(
        missed.orElseThrow().read(),
        Optional.empty(),
        Exchange::isComplete,
        resent -> {
          Optional<Answer> answer = resent.exchange().answer();
          answer.ifPresent(missed.get()::add);
          then.accept(answer.isPresent());
        });
  }

  private Optional<Hit> hit() {
    return broken.flatMap(ended -> ended.run().hit());
  }

  private Optional<Exchange> request() {
    return hit().flatMap(each -> each.call().exchange());
  }

  /** A request without an answer has met a crash or a hang, which need no repetition. */
  private void resendIntoFault(int tries, long untilNanos, Runnable then) {
    Optional<Exchange> request =
        request().filter(each -> recorder.resender().allows(each) && each.answer().isPresent());
    if (request.isEmpty()
        || tries == 0
        || resends >= step.resends()
        || scheduler.now() >= untilNanos) {
      then.run();
      return;
    }
    resends++;
    recorder.resend(
        request.get(),
        Optional.of(new Fault(step.way(), hit().orElseThrow().call()::isRepeatedBy)),
        Exchange::hasEnded,
        resent -> {
          hits += resent.wasHit() ? 1 : 0;
          boolean goesOn =
              resent.exchange().answer().filter(each -> !each.isRateLimit()).isPresent();
          resendIntoFault(!goesOn ? 0 : resent.wasHit() ? MISSES : tries - 1, untilNanos, then);
        });
  }

  /** Returns the run of the tests in which the call was broken. */
  Optional<Observation> brokenRun() {
    return broken.map(RunRecorder.Ended::tests);
  }

  BrokenCall seen() {
    return new BrokenCall(
        step,
        hits,
        map.positionOf(step.call()),
        hit().filter(each -> !each.call().is(step.call())).isPresent(),
        request()
            .filter(any -> step.way() != CallFault.HOLD_REPLY)
            .or(() -> missed.map(MissedEffect::write))
            .map(this::fateOf),
        brokenRun().filter(run -> run.testError().isEmpty()).isPresent(),
        waitedWithoutLimit);
  }

  private String fateOf(Exchange request) {
    String how = recorder.usual().isUsual(request) ? " was answered as usual, with " : " got ";
    return request.request().words()
        + request.answer().map(answer -> how + answer.status()).orElse(" got no readable answer");
  }

  /** Judges the fault, once the rule of recovery has this result. */
  void judge(RecoveryResult result, RecoveryRule rule, Consumer<RecoveryResult> then) {
    if (result.outcome().isPass() && unchecked.isPresent()) {
      then.accept(
          RecoveryResult.of(
              Outcome.UNCLEAR,
              "%s, but then %s. The write may be lost or only late, and Ordeal may not send that request again to find out."
                  .formatted(fateOf(unchecked.get().write()), unchecked.get().words())));
    } else if (result.outcome().isPass()) {
      judgeEffect(result, then);
    } else if (hits == 0) {
      then.accept(unclear("The tests failed although the call was not broken.", result));
    } else if (result.outcome() != Outcome.BROKEN || !rule.lastUnaided().exits().isEmpty()) {
      then.accept(result);
    } else if (!rule.wasRepaired()) {
      then.accept(
          unclear("The tests may stumble over what their interrupted run has left.", result));
    } else if (hits == 1 && resends == 0) {
      then.accept(result);
    } else {
      recorder.attach();
      repeatWithoutFault(
          2 * resends,
          runs,
          passed ->
              then.accept(
                  passed
                      ? result
                      : unclear("Its request cannot be repeated, even without a fault.", result)));
    }
  }

  private static RecoveryResult unclear(String why, RecoveryResult result) {
    return RecoveryResult.of(Outcome.UNCLEAR, why + " " + result.words());
  }

  /** The repetitions alone may stop the tests, as under a rate limit that a restart resets. */
  private void repeatWithoutFault(int requests, int testRuns, Consumer<Boolean> then) {
    if (requests > 0) {
      recorder.resend(
          request().orElseThrow(),
          Optional.empty(),
          Exchange::hasEnded,
          resent ->
              repeatWithoutFault(resent.exchange().hasEnded() ? requests - 1 : 0, testRuns, then));
      return;
    }
    recorder.run(
        Optional.empty(),
        Urgency.USUAL,
        ended -> {
          recorder.end(ended.run());
          boolean passed = ended.tests().testError().isEmpty();
          if (passed && testRuns > 1) {
            repeatWithoutFault(0, testRuns - 1, then);
          } else {
            then.accept(passed);
          }
        });
  }

  private void judgeEffect(RecoveryResult passed, Consumer<RecoveryResult> then) {
    Runnable decide =
        () ->
            then.accept(
                missed
                    .filter(MissedEffect::persists)
                    .map(effect -> seen().lost(passed, effect, brokenRun().orElseThrow()))
                    .orElse(passed));
    if (missed.filter(MissedEffect::mayBeOutage).isPresent()) {
      awaitEffect(scheduler.now(), decide);
    } else {
      decide.run();
    }
  }
}
