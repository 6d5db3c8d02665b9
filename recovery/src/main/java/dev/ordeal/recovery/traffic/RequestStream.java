package dev.ordeal.recovery.traffic;

import dev.ordeal.recovery.Outcomes;
import dev.ordeal.recovery.TrafficClock;
import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.traffic.SentRequest.Reply;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sends requests at a steady rate without waiting for earlier answers, and records the outcome of
 * each. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // No reply is exceptional.
final class RequestStream {
  private static final long SECOND = 1_000_000_000L;

  /** A surge ends after this many requests for each one that it keeps under way. */
  private static final int ROUNDS_OF_SURGE = 10;

  private static final int MOST_AT_STOP = 4;

  /** The stream of a copy without faults is never asked for its samples. */
  private static final int MOST_SAMPLES = 20_000;

  /** A request that has ended. */
  record Sample(RepeatedRequest request, Outcomes.Sample outcome) {}

  private final Function<Exchange, SentRequest> sender;
  private final TrafficClock clock;
  private final Map<SentRequest, RepeatedRequest> underWay = new HashMap<>();
  private final Deque<Sample> samples = new ArrayDeque<>();
  private final Map<RepeatedRequest, Outcomes.Fate> lastFates = new HashMap<>();
  private Load load;
  private int turn;
  private int leftOfSurge;
  private long fullUntilNanos = Long.MAX_VALUE;
  private long lastTroubleNanos;
  private boolean isStopped;
  private boolean isRateLimited;

  RequestStream(Load load, Function<Exchange, SentRequest> sender, TrafficClock clock) {
    this.load = load;
    this.sender = sender;

    this.clock = clock;
    clock.after(0, this::tick);
  }

  private synchronized void tick() {
    if (!isStopped) {
      send(next(), () -> {});
      // A full rate would pile up work for a service that hangs, and delay its recovery.
      double rate =
          clock.now() < fullUntilNanos && !isHanging()
              ? load.perSecond()
              : Math.min(1, load.perSecond());
      clock.after((long) (SECOND / rate), this::tick);
    }
  }

  private RepeatedRequest next() {
    return load.requests().get(Math.floorMod(turn++, load.requests().size()));
  }

  private SentRequest send(RepeatedRequest request, Runnable ifUsual) {
    SentRequest sent = sender.apply(request.recorded());
    underWay.put(sent, request);
    sent.reply().thenAccept(reply -> clock.after(0, () -> ended(sent, request, reply, ifUsual)));
    return sent;
  }

  private synchronized void ended(
      SentRequest sent, RepeatedRequest request, Reply reply, Runnable ifUsual) {
    underWay.remove(sent);
    if (reply.answer().filter(Answer::isRateLimit).isPresent()) {
      isRateLimited = true;
      isStopped = true;
      return;
    }
    Outcomes.Fate fate = fateOf(request, reply);
    lastFates.put(request, fate);
    samples.add(
        new Sample(request, new Outcomes.Sample(reply.beganNanos(), reply.endedNanos(), fate)));
    if (samples.size() > MOST_SAMPLES) {
      samples.remove();
    }
    if (fate == Outcomes.Fate.ANSWERED) {
      ifUsual.run();
    } else {
      lastTroubleNanos = reply.endedNanos();
    }
  }

  private Outcomes.Fate fateOf(RepeatedRequest request, Reply reply) {
    if (request.isUsual(reply)) {
      return reply.nanos() > load.hangNanos() ? Outcomes.Fate.LATE : Outcomes.Fate.ANSWERED;
    }
    return reply.isTimedOut() ? Outcomes.Fate.UNANSWERED : Outcomes.Fate.FAILED;
  }

  synchronized Load load() {
    return load;
  }

  synchronized void change(Load next) {
    load = next;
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
    return load.requests().stream().map(lastFates::get).anyMatch(Outcomes.Fate.UNANSWERED::equals);
  }

  /** Returns the slowest request that a service works on from its beginning to its end. */
  synchronized Optional<RepeatedRequest> slowestOf(String service) {
    return load.requests().stream()
        .filter(each -> each.servers().contains(service) && !isStopped)
        .max(Comparator.comparing(load.usualNanos()::get));
  }

  /** Returns false if Ordeal has seen that none of the requests leads to a service. */
  synchronized boolean reaches(String service) {
    return load.requests().stream()
        .anyMatch(each -> each.reached().stream().allMatch(all -> all.contains(service)));
  }

  /** Sends a few at once, but so few that none of them has to wait in a queue. */
  synchronized List<SentRequest> sendSome(RepeatedRequest request) {
    return Stream.generate(() -> send(request, () -> {}))
        .limit(Math.min(MOST_AT_STOP, load.unqueued()))
        .toList();
  }

  /**
   * Tells how each request ends that a service is working on now, with an error if it is dropped.
   * One that takes much longer than usual was stuck for another reason, and is left out.
   */
  synchronized void followUnderWay(
      String service, Executor in, Consumer<CopyTraffic.AtStop> ended) {
    underWay.forEach((sent, request) -> {
      long longest = 2 * load.usualNanos().get(request) + SECOND / 2;
      if (sent.isDelivered() && !sent.reply().isDone() && request.servers().contains(service)) {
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

  private static CopyTraffic.AtStop atStop(RepeatedRequest request, Reply reply) {
    return new CopyTraffic.AtStop(
        reply.nanos(),
        Optional.of(request.name() + " " + reply.words())
            .filter(any -> !request.isUsual(reply))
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
