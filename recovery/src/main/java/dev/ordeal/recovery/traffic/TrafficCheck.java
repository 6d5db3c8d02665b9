package dev.ordeal.recovery.traffic;

import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.traffic.SentRequest.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Tries requests on a stack without a fault. Its methods wait for the answers. */
record TrafficCheck(Function<Exchange, SentRequest> sender, Function<SentRequest, Reply> awaited) {
  private static final long SECOND = 1_000_000_000L;

  /** Most pools have 5 to 25 connections. */
  private static final int WIDEST = 32;

  private static final double MOST_PER_SECOND = 10;

  /** Several copies of the stack share the machine, and each has its traffic. */
  private static final double SHARE_OF_THROUGHPUT = 0.05;

  /** Requests that take this many times as long as one alone have waited for each other. */
  private static final double QUEUED = 1.5;

  Reply send(Exchange request) {
    return awaited.apply(sender.apply(request));
  }

  /** Returns the requests that get their usual answer. */
  List<RepeatedRequest> usual(List<RepeatedRequest> requests) {
    return requests.stream().filter(each -> each.isUsual(send(each.recorded()))).toList();
  }

  /**
   * Returns the load, unless no request can be repeated. The reads are tried before any write,
   * which could bring back what the tests have deleted.
   */
  Optional<Load> measure(List<RepeatedRequest> candidates) {
    List<RepeatedRequest> reads =
        usual(candidates.stream().filter(each -> each.recorded().isRead()).toList());
    List<RepeatedRequest> once =
        usual(
            candidates.stream()
                .filter(each -> !each.recorded().isRead() || reads.contains(each))
                .toList());
    Map<RepeatedRequest, Long> usualNanos = new HashMap<>();
    for (RepeatedRequest each : once) {
      Optional.of(send(each.recorded()))
          .filter(each::isUsual)
          .ifPresent(reply -> usualNanos.put(each, reply.nanos()));
    }
    return Optional.of(once.stream().filter(usualNanos::containsKey).toList())
        .filter(requests -> !requests.isEmpty())
        .map(requests -> widen(requests, usualNanos));
  }

  /** Doubles the number of requests at a time, until the stack is slow or fails one. */
  private Load widen(List<RepeatedRequest> requests, Map<RepeatedRequest, Long> usualNanos) {
    long alone = usualNanos.values().stream().reduce(1L, Math::max);
    long slowest = alone;
    double throughput = (double) SECOND / alone;
    int width = 1;
    int unqueued = 1;
    for (int next = 2; next <= WIDEST; next *= 2) {
      Optional<Long> nanos = together(requests, next);
      if (nanos.isEmpty()) {
        // It may have a rate limit, which a surge would meet at each fault.
        return new Load(requests, usualNanos, Load.LEAST_RATE, 1, 1, SECOND + 2 * slowest);
      }
      if (nanos.get() > Math.max(SECOND, 3 * alone)) {
        break;
      }
      width = next;
      unqueued = nanos.get() <= QUEUED * alone ? next : unqueued;
      slowest = Math.max(slowest, nanos.get());
      throughput = Math.max(throughput, (double) next * SECOND / nanos.get());
    }
    double rate =
        Math.max(Load.LEAST_RATE, Math.min(MOST_PER_SECOND, SHARE_OF_THROUGHPUT * throughput));
    return new Load(requests, usualNanos, rate, width, unqueued, SECOND + 2 * slowest);
  }

  /** Sends requests at once. Returns the time of the slowest, unless any answer was unusual. */
  private Optional<Long> together(List<RepeatedRequest> requests, int count) {
    List<SentRequest> sent =
        IntStream.range(0, count)
            .mapToObj(i -> sender.apply(requests.get(i % requests.size()).recorded()))
            .toList();
    List<Reply> replies = sent.stream().map(awaited).toList();
    return IntStream.range(0, count)
            .allMatch(i -> requests.get(i % requests.size()).isUsual(replies.get(i)))
        ? replies.stream().map(Reply::nanos).reduce(Math::max)
        : Optional.empty();
  }
}
