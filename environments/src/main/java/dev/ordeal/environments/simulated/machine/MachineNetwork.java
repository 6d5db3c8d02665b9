package dev.ordeal.environments.simulated.machine;

import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;

/** The network between simulated machines, with the faults that are in force. */
public interface MachineNetwork {

  /** Receives messages. */
  interface Destination {
    /** Called for each message that arrives; it may be corrupted. */
    void arrive(byte[] message);
  }

  /** Sends a message, which may never arrive, or arrive twice. */
  void send(String from, String to, byte[] message, Destination destination);

  /** Cuts exactly the links that the grudge names. */
  void cut(Grudge asked);

  /** Heals all links. */
  void mend();

  /** Impairs links; replaces an impairment of the same kind. */
  void impair(Impairment asked);

  /** Ends an impairment. */
  void unimpair(Impairment.Kind kind);

  /** The same, but a delay of single links and any other delay end separately. */
  default void end(Impairment asked) {
    unimpair(asked.kind());
  }

  /** Returns whether the link from one node to another is not cut. */
  boolean reaches(String from, String to);

  /** Returns the maximum additional latency of a message. */
  long addedNanosMax();

  /** Returns whether no link is cut or impaired. */
  boolean isWhole();
}
