package dev.ordeal.harness.target;

import dev.ordeal.nemesis.Fault;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * A system that can be put on trial: how its nodes are set up and started, when they are ready, who
 * leads, and how clients talk to them (Jepsen's {@code db} and client).
 *
 * <p>This interface gets no more methods. A new ability is a small interface of its own, which only
 * the targets that have it implement.
 *
 * <p>A target must start a node as the system's own distribution does. A launcher that skips a
 * recovery step finds bugs that users never see.
 */
public interface Target {

  /** Returns the name used on the command line. */
  String name();

  /** Returns one line that says what the system is. */
  String description();

  /**
   * Returns the functions that its clients support; by default those of registers: {@code read},
   * {@code write} and {@code cas}.
   */
  default Set<String> functions() {
    return Set.of("read", "write", "cas");
  }

  /** Returns the worlds in which its nodes can run; by default all. */
  default Set<NodeView.World> worlds() {
    return Set.of(NodeView.World.values());
  }

  /**
   * Returns whether its nodes form a cluster that keeps the same data; by default yes. Otherwise a
   * trial has one node: several would be servers that know nothing of each other.
   */
  default boolean replicates() {
    return true;
  }

  /** Returns the names of the nodes of a cluster, in order; by default n1, n2 and so on. */
  default List<String> nodeNames(int nodes) {
    return IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toList();
  }

  /**
   * Returns why its clients cannot execute a workload although they know its {@link #functions}, in
   * one line; empty if they can.
   */
  default Optional<String> refusal(String workload) {
    return Optional.empty();
  }

  /**
   * Returns why its nodes, as they are set up, need not survive a fault that others must, in one
   * line. Empty if they must; then a trial may inject it.
   */
  default Optional<String> refusal(Fault fault) {
    return Optional.empty();
  }

  /**
   * Returns how its nodes are run if they exchange messages over standard input and output instead
   * of sockets; empty for all others.
   */
  default Optional<MessageProgram> messageProgram() {
    return Optional.empty();
  }

  /** Returns the ports that every node listens on; at least one has the role {@code CLIENT}. */
  List<Port> ports();

  /**
   * Returns the name of the port on which nodes serve metrics for Prometheus, at {@code /metrics}.
   * It must be a port for clients. Empty if there is none.
   */
  default Optional<String> metricsPort() {
    return Optional.empty();
  }

  /** Returns how the image for containers is built; asked of those that run in containers only. */
  default Image image() {
    throw new IllegalStateException("target " + name() + " does not say how its image is built");
  }

  /**
   * Returns the names of the programs in each node, if there are several: those of {@link
   * Launch#together}. The fault {@code program} kills one of them.
   */
  default List<String> programs() {
    return List.of();
  }

  /** Returns how the node is started. */
  Launch launch(NodeView view);

  /**
   * Asks a node whether it can serve. While it cannot, completes with false, or exceptionally with
   * the reason as message, which is shown if the trial cannot begin.
   */
  default CompletionStage<Boolean> ready(ClientView view) {
    throw new IllegalStateException("target " + name() + " must implement ready");
  }

  /** Returns how long the nodes may take to become ready after their start; 60 s by default. */
  default Duration startLimit() {
    return Duration.ofMinutes(1);
  }

  /**
   * Asks one node whom it believes to lead: from group (shard) to node. Completes with an empty map
   * or exceptionally when it does not answer or does not know. Systems without leaders keep this
   * default.
   */
  default CompletionStage<Map<String, String>> leaders(ClientView view) {
    return CompletableFuture.completedFuture(Map.of());
  }

  /**
   * Returns a client for one process, which talks to one node. A server that only other nodes call
   * needs none.
   *
   * @param process the process it serves; no two clients of a trial have the same
   */
  default Client client(int process, ClientView view) {
    throw new IllegalStateException("target " + name() + " has no clients");
  }

  /**
   * Returns a client that executes the operations of a workload by calls of another one, in every
   * environment. By default, it is the same client.
   */
  default Client executing(String workload, Client client) {
    return client;
  }

  /**
   * Returns whether {@code read}, {@code write} and {@code cas} take any JSON value, not only whole
   * numbers. Then Ordeal can emulate sets, queues, locks and so on, and run every workload.
   */
  default boolean storesAnyValue() {
    return false;
  }

  /**
   * Returns the members of each replication group. A group serves while a majority of its members
   * runs.
   */
  default List<List<String>> groups(List<String> nodes) {
    return List.of(nodes);
  }

  /** Returns a new simulation of its nodes; empty if it has none. */
  default Optional<SimulatedTarget> simulated() {
    return Optional.empty();
  }

  /** Returns known bugs that can be planted in its nodes, to see whether trials find them. */
  default List<PlantedBug> plants() {
    return List.of();
  }

  /** Returns defects of the system that were published, each with a scenario that shows it. */
  default List<PublishedFinding> findings() {
    return List.of();
  }

  /** Returns what can be set, with the present values: its layout, a planted bug. */
  default Settings settings() {
    return Settings.NONE;
  }

  /** Returns this target with other values of its {@link #settings}. */
  default Target with(Settings chosen) {
    settings().requireUnchanged(chosen, "target " + name());
    return this;
  }

  /**
   * Returns this target with some settings changed.
   *
   * @param values from a setting's name to its value, as in JSON
   * @throws IllegalArgumentException with one line, if a name is unknown or a value invalid
   */
  default Target with(Map<String, Object> values) {
    return with(settings().with(values));
  }

  /**
   * Returns this target with a known bug planted in every node.
   *
   * @throws IllegalArgumentException if it has no such bug, with one line that names the nearest
   */
  default Target planted(String bug) {
    if (plants().isEmpty()) {
      throw new IllegalArgumentException("target " + name() + " has no bugs to plant");
    }
    return with(Map.of("plant", bug));
  }

  /** Returns the version that was chosen, or an empty text if the nodes decide. */
  default String version() {
    return "";
  }

  /**
   * Returns the version that a rolling upgrade of this target leads to, on the same data. Empty if
   * there is none.
   */
  default Optional<Target> upgraded() {
    return Optional.empty();
  }

  /**
   * Returns whether nodes can leave the cluster and join it again while clients continue, as the
   * fault {@code leave} does. If so, {@link #changeMembers} and {@link #members} do it for running
   * nodes.
   */
  default boolean changesMembers() {
    return false;
  }

  /**
   * Asks a node for other members of the cluster. Completes with whether the cluster has agreed to
   * them; its data moves later.
   *
   * @param number counts the changes; a request that comes late must not undo a later change
   */
  default CompletionStage<Boolean> changeMembers(
      ClientView view, long number, List<String> members) {
    return CompletableFuture.completedFuture(false);
  }

  /** Asks a node for the members of each group that it leads; empty for all other groups. */
  default CompletionStage<Map<String, Set<String>>> members(ClientView view) {
    return CompletableFuture.completedFuture(Map.of());
  }

  /**
   * Asks a node for its version, which the report shows. Asked once, when the node is ready.
   * Completes with {@link #version()} by default.
   */
  default CompletionStage<String> version(ClientView view) {
    return CompletableFuture.completedFuture(version());
  }

  /** Returns targets that are simpler in one way each, for shrinking a failure. */
  default List<Target> simpler() {
    return List.of();
  }

  /**
   * Returns the invariants that its nodes violated in a finished trial, according to the traces
   * they wrote. Empty if there are no traces.
   *
   * @param logs the folder that holds a folder of logs for each node
   * @throws IOException if the logs are there and cannot be read
   */
  default List<Violation> examine(Path logs) throws IOException {
    return List.of();
  }
}
