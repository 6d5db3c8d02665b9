package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.ImpairmentEvidence;
import dev.ordeal.environments.Threads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;

/**
 * Sends probes between nodes and counts those that arrive.
 *
 * <p>A probe is a datagram to a listener in the receiver's network namespace. It passes the same
 * packet rules as the target's traffic. It needs no reply, so each direction is tested by itself.
 */
public final class ProbeSender {
  private static final NodeNetwork.Seen NONE = new NodeNetwork.Seen(0, ImpairmentEvidence.NEVER);

  private final String trial;
  private final Map<String, NodeNetwork> networks;
  private final Executor workers;
  private final Routes routes;
  private final AtomicInteger rounds = new AtomicInteger();

  /** Gives the address under which one node reaches another; empty if they share no network. */
  public interface Routes {
    Optional<String> address(String from, String to);
  }

  /** Creates a sender for nodes that are all in one network. */
  ProbeSender(String trial, Map<String, NodeNetwork> networks, Executor workers) {
    this(trial, networks, workers, (from, to) -> Optional.of(networks.get(to).address()));
  }

  public ProbeSender(
      String trial, Map<String, NodeNetwork> networks, Executor workers, Routes routes) {
    this.routes = routes;
    this.trial = trial;
    this.networks = networks;
    this.workers = workers;
  }

  /**
   * Sends probes over each selected link, from all nodes in parallel, and returns when all are
   * sent.
   *
   * @param along selects links by sender and receiver
   */
  Round send(int count, BiPredicate<String, String> along) {
    // Short, however long the trial's name is, since a probe is one small packet.
    String nonce = Integer.toHexString(trial.hashCode()) + "-" + rounds.incrementAndGet();
    Map<String, Map<String, Integer>> sent =
        Parallel.each(
            workers,
            networks.keySet(),
            node -> {
              List<String> others =
                  networks.values().stream()
                      .filter(other -> !other.node().equals(node) && along.test(node, other.node()))
                      .flatMap(other -> routes.address(node, other.node()).stream())
                      .toList();
              try {
                return networks.get(node).send(nonce, count, others);
              } catch (RuntimeException e) {
                return Map.of();
              }
            });
    return new Round(nonce, sent);
  }

  boolean areLinked(String one, String other) {
    return !one.equals(other) && routes.address(one, other).isPresent();
  }

  /** Waits for probes that are still travelling. */
  public static void await(long millis) {
    if (!Threads.sleep(millis)) {
      throw new IllegalStateException("interrupted");
    }
  }

  /** The probes of one call. */
  final class Round {
    private final String nonce;

    /** The number of probes by sender and receiver's address. */
    private final Map<String, Map<String, Integer>> sent;

    private Round(String nonce, Map<String, Map<String, Integer>> sent) {
      this.nonce = nonce;
      this.sent = sent;
    }

    /** Returns the number of probes sent over a link. */
    int sent(String sender, String receiver) {
      return routes.address(sender, receiver).map(sent.get(sender)::get).orElse(0);
    }

    /** Asks a node for the probes that have arrived so far. */
    Arrived arrivedAt(String receiver) {
      return new Arrived(receiver, networks.get(receiver).heard(nonce));
    }
  }

  /** The probes that have arrived at a node. */
  final class Arrived {
    private final String receiver;
    private final NodeNetwork.Heard heard;

    private Arrived(String receiver, NodeNetwork.Heard heard) {
      this.receiver = receiver;
      this.heard = heard;
    }

    /** Returns the number of a sender's probes that arrived. */
    int from(String sender) {
      return seen(sender).count();
    }

    /**
     * Returns the travel time of a sender's fastest probe, for which {@link MachineClocks} must
     * allow.
     */
    long fastestNanos(String sender) {
      return seen(sender).fastestNanos();
    }

    private NodeNetwork.Seen seen(String sender) {
      return routes.address(receiver, sender).map(heard.probes()::get).orElse(NONE);
    }

    /** Returns how many of a sender's packets the current rule has dropped; null without a rule. */
    Long dropped(String sender) {
      return routes.address(receiver, sender).map(heard.dropped()::get).orElse(null);
    }
  }
}
