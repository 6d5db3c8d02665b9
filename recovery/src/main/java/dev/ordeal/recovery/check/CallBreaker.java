package dev.ordeal.recovery.check;

import dev.ordeal.recovery.BrokenCall;
import dev.ordeal.recovery.CopyEvent;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.Patience;
import dev.ordeal.recovery.RecoveryRule;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.CallMap;
import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.MissedEffect;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.calls.RecordedRun.Fault;
import dev.ordeal.recovery.calls.RecordedRun.Hit;
import dev.ordeal.recovery.calls.RetryStorm;
import dev.ordeal.recovery.calls.SeenCall;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep.BreakCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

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

  /** Most writes that are only late have arrived by then. */
  private static final long SUSPICIOUS_NANOS = 15 * SECOND;

  /** Most circuit breakers close within a minute. */
  private static final long BACK_OFF_NANOS = 75 * SECOND;

  /** A call that does not come this often in a row is not waited for. */
  private static final int MISSES = 2;

  private final RunningCopy copy;
  private final RunRecorder recorder;
  private final CallerRestarts restarts;
  private final SecondTries secondTries;
  private final CallMap map;
  private final BreakCall step;
  private final Patience patience;
  private final Duration effectLimit;
  private final Consumer<CopyEvent> events;

  private Requester requester;

  /** The first run in which the call was broken. */
  private Optional<RunRecorder.Ended> broken = Optional.empty();

  private Optional<Hit> hit = Optional.empty();
  private Optional<MissedEffect> missed = Optional.empty();
  private final List<SeenCall> hitCalls = new ArrayList<>();
  private final List<BrokenCall.Harm> harms = new ArrayList<>();
  private boolean isDoneTwice;
  private boolean waitedWithoutLimit;
  private boolean failsWhenRepeated;
  private int runs;
  private int resends;

  /**
   * Prepares a step.
   *
   * @param effectLimit how long the effect of a write may take
   */
  CallBreaker(
      RunningCopy copy,
      RunRecorder recorder,
      CallerRestarts restarts,
      SecondTries secondTries,
      CallMap map,
      BreakCall step,
      Patience patience,
      Duration effectLimit,
      Consumer<CopyEvent> events) {
    requester = recorder;
    this.events = events;
    this.copy = copy;
    this.recorder = recorder;
    this.restarts = restarts;
    this.secondTries = secondTries;
    this.map = map;
    this.step = step;
    this.patience = patience;
    this.effectLimit = effectLimit;
  }

  int hits() {
    return hitCalls.size();
  }

  /** Counts the error answers whose connections the caller has not closed. */
  int openConnections() {
    return (int) hitCalls.stream().filter(SeenCall::awaitsClose).count();
  }

  /** Returns whether the caller may still have its circuit breaker open after an error answer. */
  boolean mayBackOff() {
    return (step.way().isErrorAnswer() || step.way() == CallFault.KEEP_FAILING)
        && openConnections() == 0
        && copy.now() - copy.faults().changedAtNanos() < BACK_OFF_NANOS;
  }

  String caller() {
    return step.call().caller();
  }

  /** Returns the flow in which the call was broken, unless that was a run of the tests. */
  Optional<Flow> flow() {
    return requester.flow();
  }

  /** Returns the run in which the call was broken. */
  Optional<Observation> brokenRun() {
    return broken.map(RunRecorder.Ended::tests);
  }

  /**
   * Takes the step.
   *
   * @param first the flow of the call's request, or the tests
   * @param tests returns the tests, with their usual answers
   * @param isThorough whether the tests are to meet the fault too, if a flow shows nothing
   */
  void breakCall(Requester first, Supplier<Requester> tests, boolean isThorough) {
    requester = first;
    if (step.runs() == 0) {
      // A request that is sent again may be refused, or may leave a worker nothing to do.
      if (flow().isPresent()) {
        breakInRuns();
      }
      if (hits() == 0) {
        breakBetweenRuns();
      }
      return;
    }
    if (step.call().when() == Call.When.AFTER_START) {
      breakAfterStart();
      return;
    }
    breakInRuns();
    // Only the tests can tell whether a write that was sent again has counted twice.
    if (flow().isPresent()
        && (broken.filter(this::hasRetried).isPresent() || (isThorough && hasShownNothing()))) {
      breakAgainIn(tests.get());
    }
    missed =
        broken
            .filter(ended -> ended.tests().testError().isPresent())
            .filter(any -> !step.way().isLasting() && step.runs() == 1)
            .flatMap(ended -> MissedEffect.in(ended.run(), requester.usual()))
            .filter(effect -> mayRead(effect) || !effect.mayBeOutage());
    isDoneTwice =
        flow().isEmpty()
            && broken
                .filter(ended -> ended.tests().testError().isPresent() && hasRetried(ended))
                .isPresent()
            && passesAfterSingleDelivery();
    if (isDoneTwice) {
      missed = Optional.empty();
      return;
    }
    // Further requests could bring the effect about, or change what the read gets.
    missed.filter(effect -> !waitsForRecovery(effect)).ifPresent(this::awaitEffect);
    missed.filter(this::wasStale).map(this::staleRead).ifPresent(harms::add);
    if (missed.filter(MissedEffect::persists).isEmpty()) {
      hit.flatMap(each -> each.call().exchange())
          .flatMap(failed -> secondTries.after(step, failed))
          .ifPresent(harms::add);
      hit.map(Hit::call)
          .filter(call -> call.exchange().isPresent() && harms.isEmpty())
          .ifPresent(this::resendIntoFault);
    }
  }

  private boolean wasStale(MissedEffect effect) {
    return step.way() == CallFault.DELAY_PUSH
        && effect.isEvident()
        && !effect.mayBeOutage()
        && effect.isExplained()
        && effect.isExpectedAtOnce(broken.orElseThrow().run());
  }

  private BrokenCall.Harm staleRead(MissedEffect effect) {
    return new BrokenCall.Harm(
        "%s lacks a confirmed %s while %s lags behind %s"
            .formatted(
                effect.read().request().name(),
                effect.write().request().name(),
                caller(),
                step.call().dependency()),
        effect.words()
            + ", which the tests expect at once. The write showed once the delay had ended",
        Diagnosis.Symptom.MISSES_ITS_OWN_WRITE);
  }

  private BrokenCall.Harm retryStorm(RetryStorm storm) {
    return new BrokenCall.Harm(
        "%s retries a call to %s without a pause, %s times a second"
            .formatted(caller(), step.call().dependency(), storm.perSecond()),
        "%s made that call %s times in %s s"
            .formatted(caller(), storm.tries(), CallFault.FAILING.toSeconds()),
        Diagnosis.Symptom.RETRIES_WITHOUT_A_PAUSE);
  }

  private boolean hasShownNothing() {
    return hits() == 0
        || (hits() == 1
            && !waitedWithoutLimit
            && harms.isEmpty()
            && brokenRun().orElseThrow().isGood());
  }

  /** Keeps what the flow has seen if the call does not come again, since the stack may be stuck. */
  private void breakAgainIn(Requester tests) {
    Requester ofFlow = requester;
    Optional<RunRecorder.Ended> firstRun = broken;
    List<SeenCall> firstCalls = List.copyOf(hitCalls);
    requester = tests;
    broken = Optional.empty();
    hitCalls.clear();
    breakInRuns();
    if (broken.isEmpty()) {
      requester = ofFlow;
      broken = firstRun;
      hitCalls.addAll(firstCalls);
    }
    hit = broken.flatMap(ended -> ended.run().hit());
  }

  private boolean waitsForRecovery(MissedEffect effect) {
    return effect.mayBeOutage() || step.restartsCaller();
  }

  private Fault fault(Predicate<SeenCall> target) {
    return switch (step.way()) {
      case KILL_CALLER -> new Fault(step.way(), target, restarts::killSoon);
      case DELAY_PUSH ->
          new Fault(
              step.way(),
              target,
              run -> copy.trafficClock().after(CallFault.DELAY.toNanos(), run::releaseReply));
      default -> new Fault(step.way(), target);
    };
  }

  private void breakAfterStart() {
    RunRecorder.Ended ended = restarts.restart(caller(), Optional.of(fault(target(false))));
    recorder.end(ended.run());
    hit = ended.run().hit();
    hit.map(Hit::call).ifPresent(hitCalls::add);
    broken = hit.map(any -> ended);
  }

  /**
   * Returns whether the caller has sent a write again whose reply was lost, and no request has got
   * an error. The first call of a job only fetches it.
   */
  private boolean hasRetried(RunRecorder.Ended ended) {
    Call call = step.call();
    return step.way() == CallFault.DROP_REPLY
        && CallNames.addsUp(call.name())
        && ended.run().count(call) > map.count(call)
        && !map.beginsJob(call)
        && hit.flatMap(each -> each.call().cause()).filter(requester.usual()::isUsual).isPresent()
        && ended.run().requests().stream().allMatch(requester.usual()::hasUsualStatus);
  }

  /**
   * A call that never arrives is retried in the same way and as late, but is carried out only once.
   */
  private boolean passesAfterSingleDelivery() {
    RunRecorder.Ended ended =
        requester.run(Optional.of(new Fault(CallFault.DROP_CALL, target(false))));
    recorder.end(ended.run());
    return ended.run().hit().isPresent() && ended.tests().isGood();
  }

  private void breakInRuns() {
    boolean isByPosition = false;
    for (int tries = patience == Patience.FIRST_LOOK ? MISSES : 2 * MISSES;
        tries > 0 && hits() < Math.max(1, step.runs());
        runs++) {
      RunRecorder.Ended ended = requester.run(Optional.of(fault(target(isByPosition))));
      recorder.flush();
      restarts.finishKill();
      Optional<Hit> now = ended.run().hit();
      if (now.isPresent()) {
        hitCalls.add(now.get().call());
        tries = MISSES;
        broken = broken.or(() -> Optional.of(ended));
        hit = hit.or(() -> now);
        if (step.way().isLasting()) {
          copy.poll(() -> hasGoneOn(ended.run(), now.get()), now.get().nanos() + HOLD_NANOS);
          waitedWithoutLimit = !hasGoneOn(ended.run(), now.get()) && !ended.run().isFull();
        } else if (step.way() == CallFault.KEEP_FAILING) {
          copy.sleepUntil(now.get().nanos() + CallFault.FAILING.plus(RetryStorm.CALM).toNanos());
          RetryStorm.in(ended.run(), map.count(step.call()))
              .map(this::retryStorm)
              .ifPresent(harms::add);
        }
      } else {
        tries--;
        isByPosition = !isByPosition && step.position().isPresent();
      }
      recorder.end(ended.run());
    }
  }

  private Predicate<SeenCall> target(boolean isByPosition) {
    return isByPosition
        ? call -> call.standsFor(step.call(), step.position().getAsInt())
        : call -> call.is(step.call());
  }

  /**
   * Breaks the call in a request that Ordeal sends itself, so that no run of the tests is
   * interrupted. That request must leave the tests working if its call is not broken.
   */
  private void breakBetweenRuns() {
    RecordedRun run = requester.runPlainly().run();
    Optional<SeenCall> call =
        run.find(target(false)).or(() -> run.find(target(step.position().isPresent())));
    Optional<Exchange> request = call.flatMap(this::repeatable);
    if (request.isPresent()) {
      recorder.resend(request.get(), Exchange::hasEnded);
      failsWhenRepeated = !requester.runPlainly().tests().isGood();
      call.filter(any -> !failsWhenRepeated).ifPresent(this::resendIntoFault);
    }
  }

  /** A request without an answer has met a crash or a hang, which need no repetition. */
  private Optional<Exchange> repeatable(SeenCall call) {
    return call.cause()
        .filter(each -> recorder.resender().allows(each) && each.answer().isPresent());
  }

  /** Some clients give a call up and keep its connection. */
  private boolean hasGoneOn(RecordedRun run, Hit held) {
    return held.call().isGivenUp()
        || ((held.call().exchange().isEmpty() || step.call().request().isEmpty())
            ? run.hasCallAfter(held.call())
            : copy.now() - held.nanos() < LATEST_ANSWER_NANOS
                && held.call().exchange().filter(Exchange::hasEnded).isPresent());
  }

  private boolean mayRead(MissedEffect effect) {
    return recorder.resender().allows(effect.read());
  }

  /** Sends the read again until it shows the effect, or until the effect is overdue. */
  private void awaitEffect(MissedEffect effect) {
    boolean isSuspected = false;
    for (long since = copy.now(); mayRead(effect); ) {
      recorder.attach();
      Optional<Answer> answer = recorder.resend(effect.read(), Exchange::isComplete).answer();
      answer.ifPresent(effect::add);
      if (effect.persists() && requester.changesByItself(effect.read())) {
        missed = Optional.empty();
        return;
      }
      long waited = copy.now() - since;
      boolean isOverdue = waited >= effectLimit.toNanos();
      if (effect.isExplained() || (isOverdue && (effect.persists() || answer.isEmpty()))) {
        return;
      }
      if (!isSuspected && waited >= SUSPICIOUS_NANOS && effect.persists()) {
        isSuspected = true;
        events.accept(new CopyEvent.Suspected(List.of(effect.words())));
        if (effect.isEvident()) {
          events.accept(new CopyEvent.Explained(evidence().loss()));
        }
      }
      copy.sleepUntil(
          copy.now() + Math.min(10 * SECOND, Math.max(BETWEEN_READS_NANOS, waited / 4)));
    }
  }

  private void resendIntoFault(SeenCall call) {
    Optional<Exchange> request = repeatable(call);
    long untilNanos = copy.now() + LONGEST_RESENDS_NANOS;
    for (int tries = MISSES;
        request.isPresent() && tries > 0 && resends < step.resends() && copy.now() < untilNanos; ) {
      resends++;
      RunRecorder.Resent resent =
          recorder.resend(
              request.get(),
              Optional.of(fault(call::isRepeatedBy)),
              // A worker makes its call only after the answer.
              (again, run) ->
                  again.hasEnded() && (call.exchange().isPresent() || run.hit().isPresent()));
      restarts.finishKill();
      resent.hit().map(Hit::call).ifPresent(hitCalls::add);
      tries = resent.hit().isPresent() ? MISSES : tries - 1;
      boolean mayPassLimitOn = step.way() == CallFault.ANSWER_429 && resent.hit().isPresent();
      if (resent
          .exchange()
          .answer()
          .filter(each -> mayPassLimitOn || !each.isRateLimit())
          .isEmpty()) {
        return;
      }
    }
  }

  /** Completes the evidence of the fault, once the rule of recovery has this result. */
  BrokenCall examine(RecoveryResult result, RecoveryRule rule) {
    if (result.outcome().isPass()) {
      missed.filter(this::waitsForRecovery).ifPresent(this::awaitEffect);
    } else if (rule.wasRepaired()
        && rule.lastUnaided().exits().isEmpty()
        && hit.isPresent()
        && (hits() > 1 || resends > 0)) {
      failsWhenRepeated = !passesWithoutFault(hit.get().call().cause());
    }
    return evidence();
  }

  private BrokenCall evidence() {
    Optional<Exchange> request = hit.flatMap(each -> each.call().exchange());
    return new BrokenCall(
        step,
        hits(),
        map.positionOf(step.call()),
        hit.filter(each -> !each.call().is(step.call())).isPresent(),
        request
            .filter(any -> !step.way().isLasting())
            .or(() -> missed.map(MissedEffect::write))
            .or(() -> hit.filter(any -> isDoneTwice).flatMap(each -> each.call().cause()))
            .map(this::fateOf),
        waitedWithoutLimit,
        missed
            .filter(effect -> effect.persists() || !mayRead(effect))
            .map(effect ->
                new BrokenCall.Missed(effect.words(), brokenRun().orElseThrow(), doubtOf(effect))),
        failsWhenRepeated,
        brokenRun().filter(any -> isDoneTwice),
        flow().map(Flow::words),
        List.copyOf(harms));
  }

  private Optional<String> doubtOf(MissedEffect effect) {
    if (!mayRead(effect)) {
      return Optional.of(
          "The write may be lost or only late, and Ordeal may not send that request again to find out.");
    }
    return Optional.of(
            "That read never shows a value of the write, so Ordeal cannot tell whether the write is lost.")
        .filter(any -> !effect.isEvident());
  }

  private String fateOf(Exchange request) {
    String how = requester.usual().isUsual(request) ? " was answered as usual, with " : " got ";
    return request.request().words()
        + request.answer().map(answer -> how + answer.status()).orElse(" got no readable answer");
  }

  /** The repetitions alone may stop the tests, as under a rate limit that a restart resets. */
  private boolean passesWithoutFault(Optional<Exchange> request) {
    recorder.attach();
    boolean isAnswered = true;
    for (int sent = 0; sent < 2 * resends && isAnswered; sent++) {
      isAnswered = recorder.resend(request.orElseThrow(), Exchange::hasEnded).hasEnded();
    }
    return IntStream.range(0, runs).allMatch(any -> requester.runPlainly().tests().isGood());
  }
}
