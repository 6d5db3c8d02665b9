package dev.ordeal.harness.target;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The interface of a simulated process to its world: clock, disk, network and randomness. All calls
 * in both directions happen in the single thread of the simulation. A killed process is not called
 * again, and its calls have no effect.
 */
public interface SimulatedHost {

  /** Work that blocks on the disk. */
  interface DiskWork {
    /**
     * Does it.
     *
     * @throws IOException if the disk refuses; the process is ended then
     */
    void carryOut() throws IOException;
  }

  /** Returns the name of this node. */
  String node();

  /** Returns the names of all nodes, in order. */
  List<String> nodes();

  /** Returns this machine's monotonic clock, in nanoseconds from an origin of its own. */
  long nanoTime();

  /**
   * Returns the time of day on this machine, in milliseconds since 1970. It is set right at each
   * start, and then as wrong as {@link #nanoTime}.
   */
  long wallMillis();

  /** Returns whether the process runs the next version of the system, after a rolling upgrade. */
  boolean isUpgraded();

  /** Returns whether a fault has deleted this machine's data since the last process. */
  default boolean isWiped() {
    return false;
  }

  /** Returns the only source of chance that the process may use. */
  SplittableRandom random();

  /** Returns the disk of this machine, with what earlier processes left on it. */
  SimulatedDisk disk();

  /**
   * Carries out work that blocks on the disk, as a thread beside the process's own would; runs
   * {@code done} in the process's thread when it is through. Only one may be under way.
   */
  void block(DiskWork work, Runnable done);

  /** Says that clients and peers are served from now on. */
  void listen();

  /** Sends bytes to a peer; they may be lost, late, changed, doubled or overtaken. */
  void send(String peer, byte[] message);

  /**
   * Shows a message that leaves for a peer. It must equal the object that the peer shows to {@link
   * #handled}. The simulation may record it for a diagram; see {@link SimulatedTarget#describe}.
   */
  default void sent(String peer, Object message) {}

  /** Shows a message of a peer that is handled now. */
  default void handled(String peer, Object message) {}

  /**
   * Requests a call of {@link SimulatedNode#woken} at or after a time of {@link #nanoTime};
   * replaces an earlier request.
   */
  void wakeAt(long nanos);

  /** Writes a line to the node's log. */
  void log(String line);

  /**
   * Reports that the system violated one of its invariants; the simulation records it and
   * continues.
   */
  void violated(Violation violation);

  /** Ends the process, as one ends that cannot go on. */
  void halt(String why);

  /** Ends the process and starts the next one at once, as a program that executes itself again. */
  void restart(String why);
}
