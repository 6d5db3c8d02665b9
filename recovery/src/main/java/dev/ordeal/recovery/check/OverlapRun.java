package dev.ordeal.recovery.check;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.flows.Client;
import dev.ordeal.recovery.flows.Fit;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.flows.FlowRun;
import dev.ordeal.recovery.flows.Step;
import dev.ordeal.recovery.flows.Users;
import dev.ordeal.recovery.overlaps.OverlapMap;
import dev.ordeal.recovery.overlaps.Overlapped;
import dev.ordeal.recovery.overlaps.RunAnswers;
import dev.ordeal.recovery.overlaps.TestRequest;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** One run of a flow, in which a copy of one of its requests is sent at an exact place. */
final class OverlapRun implements Client {
  private static final long SECOND = 1_000_000_000L;

  /** A request that takes this much more than three times its usual time waits for the copy. */
  private static final long BLOCKED_NANOS = 4 * SECOND / 10;

  private final RunningCopy stack;
  private final RunRecorder recorder;
  private final OverlapMap map;
  private final Flow flow;
  private final FlowRun user;
  private final RecordedRun run;
  private final FlowClient client;
  private Optional<RunAnswers.SentCopy> copy = Optional.empty();
  private Optional<TestRequest> ofRival = Optional.empty();
  private Optional<Call.Request> waiting = Optional.empty();
  private long blockedFromNanos;
  private boolean isHolding;
  private boolean isCopyQueued;
  private long heldNanos;

  /**
   * Begins a run, as a user that shares no data with earlier ones.
   *
   * @param held the call of the copy whose reply is to be held
   */
  OverlapRun(
      RunningCopy stack,
      RunRecorder recorder,
      OverlapMap map,
      Users users,
      Flow flow,
      Optional<Call> held) {
    this.stack = stack;
    this.recorder = recorder;
    this.map = map;
    this.flow = flow;
    user = users.beginAnew(flow);
    recorder.attach();
    run = recorder.listenToCalls(held.map(OverlapRun::holding));
    client = new FlowClient(stack, recorder.resender(), run);
  }

  private static RecordedRun.Fault holding(Call held) {
    AtomicInteger count = new AtomicInteger();
    Call kind = held.kind();
    return new RecordedRun.Fault(
        CallFault.HOLD_REPLY,
        call ->
            call.kind().equals(kind)
                && call.exchange().filter(Exchange::isResent).isPresent()
                && count.incrementAndGet() == held.number());
  }

  /** Takes an overlap, and returns whether the copy was held. */
  boolean overlap(WalkStep.Overlap step) {
    boolean isMet = step.isOfAnotherUser() ? addRival(step.request()) : stopBefore(step.from());
    if (isMet) {
      // A service with one worker waits on a silent connection, and could overlap nothing.
      Optional<RequestSender.Sent> silent =
          recorder
              .resender()
              .send(user.request(now()).with(new byte[0], now()), new CallTaps.Observer() {});
      isMet = sendCopy(step.request(), SECOND + patienceNanos(step.request()));
      silent.ifPresent(RequestSender.Sent::end);
    }
    if (isMet) {
      stopAfter(step.until());
    }
    finish();
    return isMet && run.hit().isPresent();
  }

  /**
   * Sends the copy of a request while the flow waits.
   *
   * @param after the request that it follows; empty to send it before its original
   * @param pauseNanos how long its held reply, or else the flow, is to wait
   */
  void alone(Call.Request request, Optional<Call.Request> after, long pauseNanos) {
    if (after.map(this::stopAfter).orElseGet(() -> stopBefore(request))) {
      sendCopy(request, FlowClient.LONGEST_ANSWER_NANOS);
      stack.sleepUntil(stack.now() + pauseNanos);
    }
  }

  /**
   * Takes the flow and a second user up to a request, and returns whether both have got there. The
   * request of that user then takes the place of the copy.
   */
  boolean addRival(Call.Request name) {
    Optional<FlowRun> rival = stopBefore(name) ? user.rival() : Optional.empty();
    rival.ifPresent(each ->
        each.advance(
            FlowClient.unwatched(stack, recorder.resender()), step -> !step.name().equals(name)));
    ofRival = rival.filter(FlowRun::hasWorked).flatMap(each -> unsent(each, name));
    return ofRival.isPresent();
  }

  /** Returns the next request of a user, if it has this name. */
  private Optional<TestRequest> unsent(FlowRun of, Call.Request name) {
    return of.next()
        .filter(step -> step.name().equals(name))
        .map(step -> {
          Exchange request = of.request(stack.now());
          return new TestRequest(name, step.isRead(), request, request);
        });
  }

  /** Lets the flow end once the copy has its answer. */
  void finish() {
    release();
    stack.poll(this::isCopyAnswered, stack.now() + FlowClient.LONGEST_ANSWER_NANOS);
    while (takeNext()) {}
    recorder.end(run);
  }

  Overlapped seen(WalkStep.Overlap step, List<TestRequest> usual) {
    return new Overlapped(
        step,
        answers(usual),
        heldNanos,
        waiting,
        run.hit().orElseThrow().call().isFollowed(),
        flow.words());
  }

  List<TestRequest> requests() {
    return user.taken().stream().map(FlowRun.Taken::request).toList();
  }

  /** Returns what the run has got, beside the requests of one without a copy. */
  RunAnswers answers(List<TestRequest> usual) {
    return RunAnswers.of(
        run,
        requests(),
        copy,
        user.taken().stream().filter(OverlapRun::hasFailed).findFirst().map(FlowRun.Taken::words),
        usual);
  }

  /** JSON is compared field by field, and a page shows much that does not matter. */
  private static boolean hasFailed(FlowRun.Taken taken) {
    return taken.fit() == Fit.UNLIKE
        || (taken.fit() != Fit.USUAL
            && !taken.answer().orElseThrow().body().matches("(?s)\\s*+[{\\[<].*"));
  }

  /** Returns whether the service has left the copy alone while it waited on another connection. */
  boolean isCopyQueued() {
    return isCopyQueued;
  }

  /** After a request without an answer, each further one would wait as long. */
  private boolean takeNext() {
    if (user.next().isEmpty() || user.taken().stream().anyMatch(each -> each.answer().isEmpty())) {
      return false;
    }
    blockedFromNanos = stack.now() + patienceNanos(user.next().get().name());
    user.take(this);
    return true;
  }

  private boolean stopBefore(Call.Request name) {
    while (!isNext(name) && takeNext()) {}
    return isNext(name);
  }

  private boolean isNext(Call.Request name) {
    return user.next().filter(step -> step.name().equals(name)).isPresent();
  }

  private boolean stopAfter(Call.Request name) {
    return stopBefore(name) ? takeNext() : copy.isPresent();
  }

  private long patienceNanos(Call.Request name) {
    return BLOCKED_NANOS + 3 * map.find(name).map(OverlapMap.Entry::nanos).orElse(0L);
  }

  @Override
  public Optional<Answer> send(Exchange request) {
    return client.send(
        request,
        isOver -> {
          stack.poll(() -> !isHolding || isOver.getAsBoolean(), blockedFromNanos);
          releaseIfBlocked();
          stack.poll(isOver, stack.now() + FlowClient.LONGEST_ANSWER_NANOS);
        });
  }

  /** A step that does not get on may need a lock that the copy has. */
  private void releaseIfBlocked() {
    if (isHolding && stack.now() >= blockedFromNanos) {
      waiting = user.next().map(Step::name);
      release();
    }
  }

  @Override
  public void pause(long nanos) {
    client.pause(nanos);
  }

  @Override
  public long now() {
    return stack.now();
  }

  /**
   * Sends the copy, and returns whether it now waits for the held reply.
   *
   * @param beginNanos how long its service may take to begin with it
   */
  private boolean sendCopy(Call.Request name, long beginNanos) {
    copy =
        ofRival
            .or(() -> requests().stream().filter(each -> each.name().equals(name)).findFirst())
            .or(() -> unsent(user, name))
            .map(original ->
                new RunAnswers.SentCopy(
                    original, run.resend(original.first(), recorder.resender())));
    BooleanSupplier hasBegun =
        () -> isCopyAnswered() || run.causesCalls(copy.orElseThrow().exchange());
    stack.poll(hasBegun, stack.now() + beginNanos);
    isCopyQueued = !hasBegun.getAsBoolean();
    if (isCopyQueued) {
      return false;
    }
    stack.poll(
        () -> run.hit().isPresent() || isCopyAnswered(),
        stack.now() + FlowClient.LONGEST_ANSWER_NANOS);
    isHolding = run.hit().isPresent();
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
}
