package dev.ordeal.harness.target;

import dev.ordeal.history.Operation;
import dev.ordeal.workload.Completion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** One process of a simulated system: the events it receives and the questions it answers. */
public interface SimulatedNode {

  /** Bytes of a peer arrived, perhaps not as it sent them. */
  void received(String peer, byte[] message);

  /** The time came that was asked for by {@link SimulatedHost#wakeAt}, or later. */
  void woken();

  /**
   * A client calls.
   *
   * @param process the client's process
   * @param number counts the calls of that process, from 1
   * @param answer takes the outcome, at most once
   */
  void called(int process, long number, Operation operation, Consumer<Completion> answer);

  /** The machine has lost power and the process is gone; it cannot react. */
  default void ended() {}

  /** Returns whether it can serve. */
  boolean ready();

  /** Returns whom it believes to lead: from group to node. */
  Map<String, String> leaders();

  /**
   * Asks the cluster to have these members.
   *
   * @param number counts the changes; a request that comes late must not undo a later change
   * @param answer takes whether the cluster agreed, at most once
   */
  default void changeMembers(long number, List<String> members, Consumer<Boolean> answer) {
    throw new UnsupportedOperationException("this system cannot change its members");
  }

  /** Returns the members of each group that it leads; empty for all other groups. */
  default Map<String, Set<String>> members() {
    return Map.of();
  }
}
