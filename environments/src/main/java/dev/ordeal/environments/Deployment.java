package dev.ordeal.environments;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A running cluster, from its launch until it is closed. */
public interface Deployment extends AutoCloseable {
  /** The name of a node's log, in the directory of the node. */
  String NODE_LOG = "node.log";

  /**
   * Returns the event loop that runs the trial, in real time or in a simulated cluster's virtual
   * time. Always returns the same loop.
   */
  TrialLoop loop();

  /** Returns the trace of all events so far; empty unless the cluster is simulated. */
  default Optional<Trace> trace() {
    return Optional.empty();
  }

  /**
   * Returns each step so far in words, to find where two runs of the same plan part; empty if the
   * environment keeps none. The list stays valid after the cluster is closed.
   */
  default List<String> steps() {
    return List.of();
  }

  /**
   * Returns which node answered the same input differently than in an earlier run of the same plan,
   * and how, in words; empty if the environment does not know.
   *
   * @param earlier the steps of that run, as {@link #steps} returned them
   */
  default Optional<String> differentAnswer(List<String> earlier) {
    return Optional.empty();
  }

  /**
   * Returns the first violation of each of the target's invariants so far, in order; empty if the
   * environment cannot check invariants.
   */
  default List<ObservedViolation> violations() {
    return List.of();
  }

  /** Records messages between nodes from now on, if the environment can; see {@link #messages}. */
  default void recordMessages() {}

  /**
   * Returns the recorded messages that may concern these operations, in the order in which they
   * were sent; empty if the environment cannot record them.
   *
   * @param operations at least one
   */
  default List<SentMessage> messages(List<Operation> operations) {
    return List.of();
  }

  /** Returns figures of the run so far that its history does not show, each in a sentence. */
  default List<String> figures() {
    return List.of();
  }

  /** Returns how a person reaches each node, a line each; empty if there are no real nodes. */
  default List<String> access() {
    return List.of();
  }

  /**
   * Returns whether the trial should end now, since a {@link #violations violation} or a {@link
   * #failure} has made the rest of it meaningless. By default it goes on.
   */
  default boolean isBroken() {
    return false;
  }

  /**
   * Returns the states that the target has reached so far; empty if the environment cannot observe
   * them.
   */
  default BitSet footprint() {
    return new BitSet();
  }

  /**
   * Tells the environment that these nodes are healed and that clients have finished. Completes,
   * never exceptionally, when the target has recovered or its time for that is over. Liveness that
   * is still missing then is reported as a {@link #violations violation}.
   *
   * @param unanswered the operations that healed nodes did not answer despite retries
   */
  default CompletionStage<Void> settled(List<String> healed, List<String> unanswered) {
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Describes the processes that exited by themselves so far, in no order; neither a fault nor the
   * environment ended them. Empty if the environment does not notice exits, or reports them as
   * {@link #violations violations}.
   */
  default List<String> endings() {
    return List.of();
  }

  /**
   * Returns how many of the {@link #endings} are those of a node; by default, those that begin with
   * its name.
   */
  default int exits(String node) {
    return (int) endings().stream().filter(ending -> ending.startsWith(node + " ")).count();
  }

  /** Says what simulated nodes have done to the real machine, which even a search must tell. */
  default List<String> warnings() {
    return List.of();
  }

  /** Describes where the nodes' environment differed from real machines. */
  default List<String> notes() {
    return List.of();
  }

  /**
   * Returns the nodes whose processes exited by themselves and were not restarted. Empty if the
   * environment does not notice exits.
   */
  default List<String> exited() {
    return List.of();
  }

  /**
   * Returns why this run proves nothing, in words: the environment could not do what the target
   * asked for, or lost the machine that runs nodes. Usually empty.
   */
  default Optional<String> failure() {
    return Optional.empty();
  }

  /** Returns the cluster, into which faults are injected. */
  Cluster cluster();

  /** Asks every node whether it can serve, once; completes with true if all can. */
  default CompletionStage<Boolean> ready() {
    return unready(cluster().nodes()).thenApply(Map::isEmpty);
  }

  /**
   * Asks these nodes whether they can serve, once. Completes with those that cannot, each with the
   * reason; never exceptionally.
   */
  CompletionStage<Map<String, String>> unready(List<String> nodes);

  /**
   * Asks a node for the version of the system. Completes, never exceptionally, with an empty text
   * if it does not say.
   */
  default CompletionStage<String> version() {
    return CompletableFuture.completedFuture("");
  }

  /**
   * Returns where this machine reaches a port of each node; empty if the nodes have no addresses.
   *
   * @param port the name of a port for clients
   */
  default Map<String, HostPort> addresses(String port) {
    return Map.of();
  }

  /** Returns a client for this process, with a connection of its own to the node. */
  Client client(int process, String node);

  /**
   * Stops the nodes, which then only wait for {@link #close}. Call it before {@link #collectLogs},
   * or one log can tell of something that came after the end of another. Simulated nodes stand
   * still anyway, and nodes that Ordeal did not start go on.
   *
   * @throws IOException if they cannot be stopped
   */
  default void freeze() throws IOException {}

  /**
   * Copies each node's logs to {@code directory/<node>/}.
   *
   * @throws IOException if they cannot be read or written
   */
  void collectLogs(Path directory) throws IOException;

  /**
   * Ends every process, paused ones too, and removes everything that the launch created. May be
   * called from any thread and more than once.
   *
   * @throws EnvironmentException if something could not be removed; the message names it
   */
  @Override
  void close() throws EnvironmentException;
}
