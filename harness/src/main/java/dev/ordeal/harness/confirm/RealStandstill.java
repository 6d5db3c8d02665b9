package dev.ordeal.harness.confirm;

import dev.ordeal.environments.Deployment;
import dev.ordeal.runner.phases.LivenessFailure;
import dev.ordeal.runner.phases.StoppedNodes;
import dev.ordeal.runner.scenario.NodeMapping;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Watches whether real nodes have stopped for good, in the way that simulated ones had. */
record RealStandstill(Deployment deployment, RealClients clients, NodeMapping mapping) {
  private static final long SECONDS = 60;
  private static final int STARTS = 3;
  private static final long PAUSE_MILLIS = 2_000;
  private static final long POLL_MILLIS = 200;

  /** The real nodes that have stopped, and what was seen of them in a sentence. */
  record Seen(List<String> nodes, String words) {}

  /**
   * Returns what was seen; empty if the nodes have recovered.
   *
   * @param unanswered the operations that the simulated nodes did not serve
   */
  Optional<Seen> watch(StoppedNodes simulated, List<Move.Call> unanswered)
      throws InterruptedException {
    List<String> nodes =
        simulated.nodes().stream()
            .filter(deployment.cluster().nodes()::contains)
            .map(mapping::map)
            .toList();
    String names = String.join(" ", nodes);
    if (simulated.violation().invariant().equals(LivenessFailure.CANNOT_START)) {
      return keepsExiting(nodes)
          ? Optional.of(
              new Seen(nodes, "%s exited again at each of %d starts.".formatted(names, STARTS)))
          : Optional.empty();
    }
    if (!staySilent(nodes, unanswered)) {
      return Optional.empty();
    }
    boolean alone = simulated.violation().invariant().equals(LivenessFailure.LEFT_BEHIND);
    if (alone && !anyServes(mapping.to().stream().filter(n -> !nodes.contains(n)).toList())) {
      return Optional.empty();
    }
    return Optional.of(
        new Seen(
            nodes,
            "%s ran, connected, and served no client for %d s%s."
                .formatted(names, SECONDS, alone ? ", while other nodes were ready" : "")));
  }

  private boolean keepsExiting(List<String> nodes) throws InterruptedException {
    for (int start = 0; start < STARTS; start++) {
      long before = start(nodes);
      long until = System.nanoTime() + RealReplay.TIMEOUT_NANOS;
      while (exits(nodes) == before) {
        if (System.nanoTime() > until || anyServes(nodes)) {
          return false;
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
    return true;
  }

  /** Starts those nodes that have exited, and returns how often they had done so. */
  private long start(List<String> nodes) {
    long before = exits(nodes);
    deployment.cluster().start(Set.copyOf(nodes)).toCompletableFuture().join();
    return before;
  }

  private long exits(List<String> nodes) {
    return nodes.stream().mapToLong(deployment::exits).sum();
  }

  /**
   * Returns whether the nodes keep running without serving. Sends the simulation's unanswered
   * operations and, when those run out, checks readiness.
   */
  private boolean staySilent(List<String> nodes, List<Move.Call> unanswered)
      throws InterruptedException {
    long exits = start(nodes);
    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
    Iterator<Move.Call> calls =
        unanswered.stream()
            .filter(call -> nodes.contains(mapping.to().get(call.thread() % mapping.from().size())))
            .iterator();
    while (System.nanoTime() < until) {
      if (calls.hasNext() ? succeeds(calls.next()) : anyServes(nodes)) {
        return false;
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    return exits(nodes) == exits;
  }

  private boolean succeeds(Move.Call call) throws InterruptedException {
    try {
      return clients.send(mapping.thread(call.thread()), call).get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("an operation has no outcome", e);
    }
  }

  private boolean anyServes(List<String> nodes) {
    return deployment.unready(nodes).toCompletableFuture().join().size() < nodes.size();
  }
}
