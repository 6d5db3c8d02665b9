package dev.ordeal.recovery.traffic;

import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.flows.Client;
import dev.ordeal.recovery.flows.Fit;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.flows.FlowRun;
import dev.ordeal.recovery.flows.Flows;
import dev.ordeal.recovery.flows.Users;
import dev.ordeal.recovery.traffic.SentRequest.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Tries flows on a stack without a fault. Its methods wait for the answers. */
record TrafficCheck(
    Users users,
    Client client,
    Function<Exchange, SentRequest> sender,
    Function<SentRequest, Reply> awaited) {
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

  /** Returns the flows that get their usual answers. */
  List<Flow> usual(List<Flow> flows) {
    return usual(flows, taken -> {});
  }

  private List<Flow> usual(List<Flow> flows, Consumer<FlowRun.Taken> steps) {
    List<Flow> kept = new ArrayList<>();
    for (Flow flow : flows) {
      FlowRun user = users.through(flow, client);
      if (user.hasWorked()) {
        kept.add(flow);
        user.taken().forEach(steps);
      }
    }
    return kept;
  }

  /**
   * Returns the load, unless no flow works. A recorded read stands in where no flow has its like.
   */
  Optional<Load> measure(Flows learned) {
    Map<Integer, Long> usualNanos = new HashMap<>();
    Set<String> names = new HashSet<>();
    Consumer<FlowRun.Taken> timer =
        taken -> {
          usualNanos.put(taken.step().number(), taken.nanos());
          names.add(taken.step().name().name());
        };
    List<Flow> flows = new ArrayList<>(usual(learned.forTraffic(), timer));
    flows.addAll(
        usual(
            learned.recordedReads().stream()
                .filter(read -> !names.contains(read.steps().getFirst().name().name()))
                .toList(),
            timer));
    return Optional.of(flows).filter(any -> !flows.isEmpty()).map(any -> widen(flows, usualNanos));
  }

  /** Doubles the number of requests at a time, until the stack is slow or fails one. */
  private Load widen(List<Flow> flows, Map<Integer, Long> usualNanos) {
    List<FlowRun> runs = new ArrayList<>();
    long alone = usualNanos.values().stream().reduce(1L, Math::max);
    long slowest = alone;
    double throughput = (double) SECOND / alone;
    int width = 1;
    int unqueued = 1;
    for (int next = 2; next <= WIDEST; next *= 2) {
      Optional<Long> nanos = together(flows, runs, next);
      if (nanos.isEmpty()) {
        // It may have a rate limit, which a surge would meet at each fault.
        return new Load(flows, usualNanos, Load.LEAST_RATE, 1, 1, SECOND + 2 * slowest);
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
    return new Load(flows, usualNanos, rate, width, unqueued, SECOND + 2 * slowest);
  }

  /**
   * Has some users send their next requests at once, and returns the time of the slowest unless any
   * answer was unusual. The last users never finish, as after a fault, and the tests must bear
   * that.
   */
  private Optional<Long> together(List<Flow> flows, List<FlowRun> runs, int count) {
    runs.removeIf(run -> run.next().isEmpty());
    while (runs.size() < count) {
      runs.add(users.begin(flows.get(runs.size() % flows.size())));
    }
    List<Exchange> requests = runs.stream().map(run -> run.request(client.now())).toList();
    List<Reply> replies = requests.stream().map(sender).toList().stream().map(awaited).toList();
    boolean areUsual = true;
    for (int i = 0; i < count; i++) {
      areUsual &=
          runs.get(i)
              .hear(requests.get(i), replies.get(i).answer(), client.now())
              .filter(taken -> taken.fit() == Fit.UNLIKE)
              .isEmpty();
    }
    return areUsual ? replies.stream().map(Reply::nanos).reduce(Math::max) : Optional.empty();
  }
}
