package dev.ordeal.harness.target;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * A system whose nodes all run in one simulation, because their code does no I/O of its own. It
 * sees all of its nodes, so it can check invariants across them.
 */
public interface SimulatedTarget {

  /**
   * Starts a process on a machine, with the data that earlier processes left there. It serves once
   * it has called {@link SimulatedHost#listen}.
   */
  SimulatedNode start(SimulatedHost host);

  /**
   * Returns the coarse states that its nodes have reached, a bit for each. A search continues from
   * trials that reach new ones; empty if the target does not support this.
   */
  default BitSet footprint() {
    return new BitSet();
  }

  /**
   * Describes a message for the diagram of a violation. Empty if it cannot concern the key, or if
   * the target does not show its messages.
   *
   * @param message as a node showed it to {@link SimulatedHost#sent}
   * @param key the key of the violation, or null
   */
  default Optional<MessageText> describe(Object message, String key) {
    return Optional.empty();
  }

  /**
   * Returns the liveness invariants that do not hold yet, after the last fault is healed. The
   * simulation asks again until none is left or its patience ends. Nodes that do not run are
   * exempt.
   *
   * @param healed the nodes that recovered; the invariants concern only these
   */
  default List<Violation> settled(List<String> healed) {
    return List.of();
  }
}
