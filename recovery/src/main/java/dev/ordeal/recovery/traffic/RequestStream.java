package dev.ordeal.recovery.traffic;

import dev.ordeal.recovery.Outcomes;
import dev.ordeal.recovery.TrafficClock;
import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.flows.Fit;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.flows.FlowRun;
import dev.ordeal.recovery.flows.Step;
import dev.ordeal.recovery.flows.Users;
import dev.ordeal.recovery.traffic.SentRequest.Reply;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Has users follow their flows at a steady rate of requests, without waiting for the answers to
 * other users, and records the outcome of each request. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // No reply is exceptional.
final class RequestStream {
  private static final long SECOND = 1_000_000_000L;

  /** A surge ends after this many requests for each one that it keeps under way. */
  private static final int ROUNDS_OF_SURGE = 10;

  private static final int MOST_AT_STOP = 4;

  /** The stream of a copy without faults is never asked for its samples. */
  private static final int MOST_SAMPLES = 20_000;

  /** Further users that a surge has left halfway never finish. */
  private static final int MOST_WAITING_USERS = 4;

  /** So many users take turns, so that one who waits for an effect does not hold the others up. */
  private static final int USERS = 3;

  /** A request that has ended, with the number of its step. */
  record Sample(int step, Outcomes.Sample outcome) {}

  private final Function<Exchange, SentRequest> sender;
  private final TrafficClock clock;
  private final Users users;
  private final ConfirmedWrites writes;
  private final BooleanSupplier areTestsRunning;
  private final Deque<FlowRun> waiting = new ArrayDeque<>();
  private final Map<SentRequest, Step> underWay = new HashMap<>();
  private final Deque<Sample> samples = new ArrayDeque<>();
  private final Map<String, Outcomes.Fate> lastFates = new HashMap<>();
  private Load load;
  private int turn;
  private int begun;
  private int leftOfSurge;
  private long fullUntilNanos = Long.MAX_VALUE;
  private long lastTroubleNanos;
  private boolean isLastAnswered = true;
  private boolean isStopped;
  private boolean isRateLimited;

  /**
   * Begins to send.
   *
   * @param areTestsRunning while it holds and the stack works, nothing is sent. The tests may count
   *     all records, or read the first of a list
   */
  RequestStream(
      Load load,
      Users users,
      ConfirmedWrites writes,
      Function<Exchange, SentRequest> sender,
      TrafficClock clock,
      BooleanSupplier areTestsRunning) {
    this.users = users;
    this.writes = writes;
    this.areTestsRunning = areTestsRunning;
    this.load = load;
    this.sender = sender;

    this.clock = clock;
    clock.after(0, this::tick);
  }

  private synchronized void tick() {
    if (!isStopped) {
      if (!isLastAnswered || !areTestsRunning.getAsBoolean()) {
        send(next(), () -> {});
      }
      // A full rate would pile up work for a service that hangs, and delay its recovery.
      double rate =
          clock.now() < fullUntilNanos && !isHanging()
              ? load.perSecond()
              : Math.min(1, load.perSecond());
      clock.after((long) (SECOND / rate), this::tick);
    }
  }

  private FlowRun next() {
    if (!waiting.isEmpty() && waiting.size() + underWay.size() >= USERS) {
      return waiting.remove();
    }
    // Two users of three write something that is read back.
    Optional<Flow> own = ++begun % 3 == 0 ? Optional.empty() : writes.nextFlow();
    return users.begin(
        own.orElseGet(() -> load.flows().get(Math.floorMod(turn++, load.flows().size()))));
  }

  private SentRequest send(FlowRun user, Runnable ifUsual) {
    Exchange request = user.request(clock.now());
    SentRequest sent = sender.apply(request);
    underWay.put(sent, user.next().orElseThrow());
    sent.reply().thenAccept(reply -> clock.after(0, () -> ended(sent, user, request, ifUsual)));
    return sent;
  }

  private synchronized void ended(
      SentRequest sent, FlowRun user, Exchange request, Runnable ifUsual) {
    Step step = underWay.remove(sent);
    Reply reply = sent.reply().join();
    if (reply.answer().filter(Answer::isRateLimit).isPresent()) {
      isRateLimited = true;
      isStopped = true;
      return;
    }
    Optional<FlowRun.Taken> taken = user.hear(request, reply.answer(), clock.now());
    boolean isUsual = taken.filter(each -> each.fit() == Fit.UNLIKE).isEmpty();
    boolean goesOn = taken.isEmpty() || writes.heard(user);
    if (!isUsual && user.hasLostLogin()) {
      return; // The next user logs in again, and shows whether the stack works.
    }
    if (isUsual && goesOn && user.next().isPresent() && waiting.size() < MOST_WAITING_USERS) {
      waiting.add(user);
    }
    Outcomes.Fate fate = fateOf(isUsual, reply);
    lastFates.put(step.name().name(), fate);
    samples.add(
        new Sample(
            step.number(), new Outcomes.Sample(reply.beganNanos(), reply.endedNanos(), fate)));
    if (samples.size() > MOST_SAMPLES) {
      samples.remove();
    }
    isLastAnswered = isUsual;
    if (fate == Outcomes.Fate.ANSWERED) {
      ifUsual.run();
    } else {
      lastTroubleNanos = reply.endedNanos();
    }
  }

  private Outcomes.Fate fateOf(boolean isUsual, Reply reply) {
    if (isUsual) {
      return reply.nanos() > load.hangNanos() ? Outcomes.Fate.LATE : Outcomes.Fate.ANSWERED;
    }
    return reply.isTimedOut() ? Outcomes.Fate.UNANSWERED : Outcomes.Fate.FAILED;
  }

  synchronized Load load() {
    return load;
  }

  synchronized void change(Load next) {
    load = next;
    waiting.clear();
  }

  /** Sends at the full rate until this time, and then at most one request a second. */
  synchronized void fullUntil(long nanos) {
    fullUntilNanos = nanos;
  }

  /** Keeps as many requests under way as the stack carries, for a moment. */
  synchronized void surge() {
    leftOfSurge = load.width() == 1 ? 0 : ROUNDS_OF_SURGE * load.width();
    for (int i = 0; i < load.width(); i++) {
      goOnSurging();
    }
  }

  private void goOnSurging() {
    if (!isStopped && leftOfSurge-- > 0) {
      send(next(), this::goOnSurging);
    }
  }

  /** Returns whether every request has been answered in its usual time since then. */
  synchronized boolean isCalmSince(long nanos) {
    return lastTroubleNanos < nanos
        && underWay.keySet().stream()
            .allMatch(each -> clock.now() - each.beganNanos() < load.hangNanos());
  }

  /** Returns whether any of its requests was given up the last time that it was sent. */
  synchronized boolean isHanging() {
    return load.steps()
        .map(step -> lastFates.get(step.name().name()))
        .anyMatch(Outcomes.Fate.UNANSWERED::equals);
  }

  /** Returns whether a request has failed or hung since then. */
  synchronized boolean hasTroubleSince(long nanos) {
    return lastTroubleNanos >= nanos;
  }

  synchronized boolean isWriting() {
    return underWay.values().stream().anyMatch(step -> !step.isRead());
  }

  /** Returns the slowest request that a service works on from its beginning to its end. */
  synchronized Optional<Step> slowestOf(String service) {
    return load.steps()
        .filter(each -> each.route().servers().contains(service) && !isStopped)
        .max(Comparator.comparingLong(load::nanosOf));
  }

  /** Returns false if Ordeal has seen that none of the requests leads to a service. */
  synchronized boolean reaches(String service) {
    return load.steps()
        .anyMatch(each -> each.route().reached().stream().allMatch(all -> all.contains(service)));
  }

  /** Returns how many users can send a request at once, without any having to wait in a queue. */
  synchronized int unqueued() {
    return Math.min(MOST_AT_STOP, load.unqueued());
  }

  /** Has some users send their next requests at once. */
  synchronized List<SentRequest> sendNext(List<FlowRun> some) {
    return some.stream().map(user -> send(user, () -> {})).toList();
  }

  /**
   * Tells how each request ends that a service is working on now, with an error if it is dropped.
   * One that takes much longer than usual was stuck for another reason, and is left out.
   */
  synchronized void followUnderWay(
      String service, Executor in, Consumer<CopyTraffic.AtStop> ended) {
    underWay.forEach((sent, request) -> {
      long longest = 2 * load.nanosOf(request) + SECOND / 2;
      if (sent.isDelivered()
          && !sent.reply().isDone()
          && request.route().servers().contains(service)) {
        sent.reply()
            .thenAcceptAsync(
                reply -> {
                  if (reply.nanos() <= longest) {
                    ended.accept(atStop(request, reply));
                  }
                },
                in);
      }
    });
  }

  private static CopyTraffic.AtStop atStop(Step request, Reply reply) {
    return new CopyTraffic.AtStop(
        reply.nanos(),
        Optional.of(request.name().words() + " " + reply.words())
            .filter(any ->
                reply
                    .answer()
                    .filter(answer ->
                        request.accepts(answer) || (request.waits() && !answer.isServerError()))
                    .isEmpty())
            .filter(any -> reply.answer().filter(Answer::isRateLimit).isEmpty()));
  }

  /** Returns the samples since the last call, in the order of their beginning. */
  synchronized List<Sample> takeSamples() {
    List<Sample> all =
        samples.stream()
            .sorted(Comparator.comparingLong(each -> each.outcome.beganNanos()))
            .toList();
    samples.clear();
    return all;
  }

  synchronized boolean isRateLimited() {
    return isRateLimited;
  }

  synchronized void stop() {
    isStopped = true;
  }
}
