package dev.ordeal.harness.target.paxos;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.paxos.sim.SimulatedPaxos;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * Finds the node that leads a key, for a client that knows the ring.
 *
 * <p>It asks one node after another for the leaders, one each half second, and does not wait for
 * the answer. If a leader has changed since then, the node that is asked passes the request on.
 */
final class LeaderFinder {
  private static final long PERIOD_NANOS = Duration.ofMillis(500).toNanos();

  private final List<String> nodes;
  private final int partitions;
  private final Function<String, HostPort> addresses;
  private final Function<String, CompletionStage<JsonNode>> status;

  /** By partition. */
  private final Map<String, String> leaders = new ConcurrentHashMap<>();

  private int next;
  private long askAt = System.nanoTime();

  /**
   * @param addresses returns the address of a node
   * @param status asks a node for its status
   */
  LeaderFinder(
      List<String> nodes,
      int partitions,
      Function<String, HostPort> addresses,
      Function<String, CompletionStage<JsonNode>> status) {
    this.nodes = nodes;
    this.partitions = partitions;
    this.addresses = addresses;
    this.status = status;
  }

  /** The address of the node that leads a key, as far as this client knows. */
  HostPort nodeFor(String key) {
    long now = System.nanoTime();
    if (now - askAt >= 0) {
      askAt = now + PERIOD_NANOS;
      status.apply(nodes.get(next)).thenAccept(this::learn);
      next = (next + 1) % nodes.size();
    }
    String partition = "p" + SimulatedPaxos.partitionOf(key, partitions);
    return addresses.apply(leaders.getOrDefault(partition, nodes.get(next)));
  }

  /** A node knows the leaders of its own partitions, and who should lead the others. */
  private void learn(JsonNode answer) {
    answer
        .path("ring")
        .path("placement")
        .properties()
        .forEach(each -> leaders.putIfAbsent(each.getKey(), each.getValue().path(0).asString("")));
    answer
        .path("leaders")
        .properties()
        .forEach(each -> leaders.put(each.getKey(), each.getValue().asString("")));
  }
}
