package dev.ordeal.nemesis;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The operations by which faults act on a running cluster.
 *
 * <p>Each one completes when its effect has been observed, or after a few seconds without it, and
 * reports the observation for each node. A missing effect is reported too; it is not an exception.
 * All are idempotent: healing a healthy node is not an error. Only one thread may call them at a
 * time.
 */
public interface Cluster {

  /** Returns the names of the nodes, n1..nN, in order. */
  List<String> nodes();

  /** Returns the nodes of each machine, in order. */
  default List<List<String>> machines() {
    return List.of(nodes());
  }

  /** Returns the capabilities of this cluster's environment. */
  Set<Capability> capabilities();

  /**
   * Asks who leads: from group (a shard, or one word for a system with a single leader) to node.
   * Groups whose leader is not known are absent; completes with an empty map when none is.
   */
  CompletionStage<Map<String, String>> leaders();

  /** Cuts exactly the links that the grudge names and restores all others. */
  CompletionStage<Evidence> cut(Grudge grudge);

  /** Restores every link between nodes; observed on links whose two nodes run. */
  CompletionStage<Evidence> mend();

  /** Ends the processes of these nodes at once (SIGKILL). */
  CompletionStage<Evidence> kill(Set<String> nodes);

  /**
   * Asks the processes of these nodes to end (SIGTERM), and kills those that do not within 10 s.
   * {@link #start} starts them again.
   */
  default CompletionStage<Evidence> shutDown(Set<String> nodes) {
    return unable(nodes, Capability.SHUTDOWN);
  }

  /** Returns the names of the programs in each node, if there are several. */
  default List<String> programs() {
    return List.of();
  }

  /** Ends one program of each of these nodes at once (SIGKILL), and leaves the others running. */
  default CompletionStage<Evidence> killProgram(String program, Set<String> nodes) {
    return unable(nodes, Capability.PROGRAM);
  }

  /** Starts a program again that {@link #killProgram} ended. */
  default CompletionStage<Evidence> startProgram(String program, Set<String> nodes) {
    return unable(nodes, Capability.PROGRAM);
  }

  /**
   * Ends the processes of these nodes as {@link #shutDown} or {@link #kill} does. From their next
   * start on, they run the system's next version.
   */
  default CompletionStage<Evidence> upgrade(Set<String> nodes) {
    return unable(nodes, Capability.UPGRADE);
  }

  /** Starts the processes of these nodes on the data they left, and awaits that they answer. */
  CompletionStage<Evidence> start(Set<String> nodes);

  /** Stops the processes of these nodes (SIGSTOP). */
  CompletionStage<Evidence> pause(Set<String> nodes);

  /** Continues the processes of these nodes (SIGCONT). */
  CompletionStage<Evidence> resume(Set<String> nodes);

  /**
   * Stops one thread on each of these nodes, just before it reads, writes or syncs.
   *
   * @param call which of the node's next such calls is held, from 1
   */
  default CompletionStage<Evidence> pauseThread(int call, Set<String> nodes) {
    return unable(nodes, Capability.PAUSE_THREAD);
  }

  /** Continues the threads that {@link #pauseThread} stopped. */
  default CompletionStage<Evidence> resumeThread(Set<String> nodes) {
    return unable(nodes, Capability.PAUSE_THREAD);
  }

  /**
   * Degrades links without cutting them; one impairment of each kind can be in force. The effect is
   * observed by probes on links that are not cut.
   */
  default CompletionStage<Evidence> impair(Impairment impairment) {
    return unable(impairment.nodes(), impairment.kind().capability());
  }

  /** Ends the impairment of that kind. */
  default CompletionStage<Evidence> unimpair(Impairment impairment) {
    return unable(impairment.nodes(), impairment.kind().capability());
  }

  /** Makes the disks of these nodes misbehave, as {@link DiskFault.Kind} says. */
  default CompletionStage<Evidence> spoil(DiskFault.Kind kind, Set<String> nodes) {
    return unable(nodes, kind.capability());
  }

  /** The same as {@link DiskFault.Kind#SLOW}, but each fsync takes exactly this long. */
  default CompletionStage<Evidence> slowDisks(Duration fsync, Set<String> nodes) {
    return unable(nodes, Capability.DISK_SLOW);
  }

  /** Repairs the disks and starts the processes that ended because of the fault. */
  default CompletionStage<Evidence> restore(DiskFault.Kind kind, Set<String> nodes) {
    return unable(nodes, kind.capability());
  }

  /** Skews clocks; observed by reading them. */
  default CompletionStage<Evidence> skew(Skew skew) {
    return unable(skew.nodes(), Capability.CLOCK);
  }

  /** Lets these clocks run at normal speed again, from their present time. */
  default CompletionStage<Evidence> steady(Skew skew) {
    return unable(skew.nodes(), Capability.CLOCK);
  }

  /**
   * Cuts the power of these nodes: their processes end without a word to others, and their files
   * lose what was not forced to disk (fsync). {@link #start} turns them on again.
   */
  default CompletionStage<Evidence> powerOff(Set<String> nodes) {
    return unable(nodes, Capability.POWER);
  }

  /**
   * Removes these nodes from the members of the cluster, while they keep running. Completes once
   * their data has moved to others.
   */
  default CompletionStage<Evidence> leave(Set<String> nodes) {
    return unable(nodes, Capability.LEAVE);
  }

  /** Makes these nodes members again, and completes once data has moved to them. */
  default CompletionStage<Evidence> join(Set<String> nodes) {
    return unable(nodes, Capability.LEAVE);
  }

  /**
   * Ends the processes of these nodes and deletes their data. A system survives this only if its
   * nodes notice that they lost their promises.
   */
  default CompletionStage<Evidence> wipe(Set<String> nodes) {
    return unable(nodes, Capability.WIPE);
  }

  /**
   * Resets all connections of these nodes, as a proxy or a firewall can. They may connect again at
   * once.
   */
  default CompletionStage<Evidence> reset(Set<String> nodes) {
    return unable(nodes, Capability.RESET);
  }

  /**
   * Does what an operator does. A change of members that is not installed may still take effect.
   */
  default CompletionStage<Evidence> act(OperatorAction action) {
    return unable(List.of(action.node()), Capability.ACTION);
  }

  private static CompletionStage<Evidence> unable(Collection<String> nodes, Capability missing) {
    return CompletableFuture.completedFuture(
        Evidence.same(
            nodes, Evidence.Status.REFUSED, "this environment does not support " + missing.word()));
  }
}
