package dev.ordeal.recovery.check;

import dev.ordeal.environments.ErrorLines;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.overlaps.OverlapMap;
import dev.ordeal.recovery.overlaps.Overlapped;
import dev.ordeal.recovery.overlaps.RunAnswers;
import dev.ordeal.recovery.overlaps.TestRequest;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * One run of the tests in which each request waits until Ordeal lets it go, so that a copy of one
 * of them can be sent at an exact place.
 */
final class SteppedRun {
  private static final long SECOND = 1_000_000_000L;

  /** The rest of a request, or the report of an answer, comes within this time. */
  private static final long PACKET_NANOS = 3 * SECOND / 10;

  /** A request that takes this much more than three times its usual time waits for the copy. */
  private static final long BLOCKED_NANOS = 4 * SECOND / 10;

  private static final long LONGEST_ANSWER_NANOS = 10 * SECOND;

  private final RunningCopy stack;
  private final RunRecorder recorder;
  private final OverlapMap map;
  private final List<TestRequest> usual;
  private final RecordedRun run;
  private final List<Observation> ended = new ArrayList<>();
  private Optional<TestRequest> latest = Optional.empty();
  private long latestNanos;
  private Optional<RunAnswers.SentCopy> copy = Optional.empty();
  private Optional<Call.Request> waiting = Optional.empty();
  private boolean isHolding;
  private boolean isCopyQueued;
  private long heldNanos;

  /**
   * Begins a run.
   *
   * @param held the call of the copy whose reply is to be held
   * @param usual the requests of a run that has passed
   */
  SteppedRun(
      RunningCopy stack,
      RunRecorder recorder,
      OverlapMap map,
      List<TestRequest> usual,
      Optional<Call> held) {
    this.stack = stack;
    this.recorder = recorder;
    this.map = map;
    this.usual = usual;
    run = recorder.beginHeld(held.map(this::holding), ended::add);
  }

  private RecordedRun.Fault holding(Call held) {
    AtomicInteger count = new AtomicInteger();
    Call kind = held.kind();
    return new RecordedRun.Fault(
        CallFault.HOLD_REPLY,
        call ->
            call.kind().equals(kind)
                && call.exchange().filter(Exchange::isResent).isPresent()
                && count.incrementAndGet() == held.number());
  }

  /** Takes an overlap, and returns how it went if the copy was held. */
  Optional<Overlapped> overlap(WalkStep.Overlap step) {
    boolean isMet =
        stopBefore(step.from()) && sendCopy(step.request(), SECOND + patienceNanos(step.request()));
    boolean isInOrder = isMet && stopAfter(step.until());
    release();
    finish();
    return run.hit()
        .filter(any -> isInOrder)
        .map(held -> new Overlapped(step, answers(), heldNanos, waiting, held.call().isFollowed()));
  }

  /**
   * Sends the copy of a request while the tests wait.
   *
   * @param after the request that it follows; empty to send it before its original
   * @param pauseNanos how long its held reply, or else the tests, are to wait
   */
  RunAnswers alone(Call.Request request, Optional<Call.Request> after, long pauseNanos) {
    if (after.map(this::stopAfter).orElseGet(() -> stopBefore(request))) {
      sendCopy(request, LONGEST_ANSWER_NANOS);
      stack.sleepUntil(stack.now() + pauseNanos);
    }
    release();
    finish();
    return answers();
  }

  /** Returns what the run has got, once it has ended. */
  RunAnswers answers() {
    return RunAnswers.of(run, copy, failure(), usual);
  }

  private boolean stopBefore(Call.Request name) {
    for (Optional<TestRequest> next = awaitNext();
        next.isPresent() && isOneAtATime();
        next = awaitNext()) {
      if (next.get().name().equals(name)) {
        return true;
      }
      letGo(next.get());
    }
    return false;
  }

  /** Lets the tests go on until a request has been answered, or until they have ended. */
  private boolean stopAfter(Call.Request name) {
    for (Optional<TestRequest> next = awaitNext(); next.isPresent(); next = awaitNext()) {
      if (!isOneAtATime()) {
        return false;
      } else if (isLatest(name) && !next.get().name().equals(name)) {
        return true;
      }
      letGo(next.get());
    }
    return isLatest(name) || copy.isPresent();
  }

  private boolean isLatest(Call.Request name) {
    return latest.filter(each -> each.name().equals(name)).isPresent();
  }

  private boolean isOneAtATime() {
    BooleanSupplier isAnswered = () -> latest.stream().allMatch(each -> each.last().hasEnded());
    stack.poll(isAnswered, stack.now() + PACKET_NANOS);
    return isAnswered.getAsBoolean();
  }

  /**
   * Waits for the next request. If the tests do not get on, they may need a lock that the copy has.
   */
  private Optional<TestRequest> awaitNext() {
    BooleanSupplier hasNews = () -> !ended.isEmpty() || run.waitingRequest().isPresent();
    if (isHolding && latest.isPresent()) {
      long untilNanos = latestNanos + patienceNanos(latest.get().name());
      stack.poll(hasNews, untilNanos);
      if (stack.now() >= untilNanos) {
        waiting = latest.map(TestRequest::name);
        release();
      }
    }
    stack.poll(hasNews, Long.MAX_VALUE);
    Optional<Exchange> next = run.waitingRequest().filter(any -> ended.isEmpty());
    next.ifPresent(exchange -> stack.poll(exchange::isSent, stack.now() + PACKET_NANOS));
    return next.flatMap(exchange ->
        TestRequest.in(run).stream().filter(each -> each.last().equals(exchange)).findFirst());
  }

  private long patienceNanos(Call.Request name) {
    return BLOCKED_NANOS + 3 * map.find(name).map(OverlapMap.Entry::nanos).orElse(0L);
  }

  /** Returns whether the service has left the copy alone while it waited for the held request. */
  boolean isCopyQueued() {
    return isCopyQueued;
  }

  private void letGo(TestRequest request) {
    latestNanos = isLatest(request.name()) ? latestNanos : stack.now();
    latest = Optional.of(request);
    run.letGo(request.last());
  }

  /**
   * Sends the copy, and returns whether it now waits for the held reply.
   *
   * @param beginNanos how long its service may take to begin with it
   */
  private boolean sendCopy(Call.Request name, long beginNanos) {
    copy =
        TestRequest.in(run).stream()
            .filter(each -> each.name().equals(name) && each.first().isSent())
            .findFirst()
            .map(original ->
                new RunAnswers.SentCopy(
                    original, run.resend(original.first(), recorder.resender())));
    BooleanSupplier hasBegun =
        () -> isCopyAnswered() || run.causesCalls(copy.orElseThrow().exchange());
    stack.poll(hasBegun, stack.now() + beginNanos);
    isCopyQueued = !hasBegun.getAsBoolean();
    if (isCopyQueued) {
      run.releaseReply();
      run.holdRequests(false);
      return false;
    }
    stack.poll(() -> run.hit().isPresent() || isCopyAnswered(), stack.now() + LONGEST_ANSWER_NANOS);
    isHolding = run.hit().isPresent();
    latest = Optional.empty();
    return isHolding && !isCopyAnswered();
  }

  private boolean isCopyAnswered() {
    return copy.stream().allMatch(each -> each.exchange().isComplete());
  }

  private void release() {
    heldNanos = isHolding ? stack.now() - run.hit().orElseThrow().nanos() : heldNanos;
    isHolding = false;
    run.releaseReply();
  }

  /** Lets the tests end once the copy has its answer. */
  private void finish() {
    stack.poll(this::isCopyAnswered, stack.now() + LONGEST_ANSWER_NANOS);
    run.holdRequests(false);
    stack.awaitTask(() -> !ended.isEmpty());
    recorder.end(run);
  }

  private Optional<String> failure() {
    Observation tests = ended.get(0);
    return tests.testError().map(error -> ErrorLines.cause(tests.output()).orElse(error));
  }
}
