package dev.ordeal.environments.real;

import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.Impairment;
import java.io.IOException;
import java.util.Map;

/**
 * The links between real nodes. They get one change at a time, which names only nodes that exist.
 * Each blocks until it has been observed.
 *
 * @param includeClients whether the clients beside a node can be cut off from other nodes
 */
public record RealLinks(Cuts cuts, Impairments impairments, boolean includeClients) {

  /** Cuts links. */
  public interface Cuts {
    /** Cuts exactly the links that the grudge names. */
    Evidence cut(Grudge grudge) throws IOException, InterruptedException;

    /** Restores all links. */
    default Evidence mend() throws IOException, InterruptedException {
      return cut(new Grudge(Map.of()));
    }
  }

  /** Degrades links. */
  public interface Impairments {
    /** Replaces the current impairment of this kind. */
    Evidence begin(Impairment impairment) throws IOException, InterruptedException;

    /** Ends the current impairment of this kind, and observes the links that it named. */
    Evidence end(Impairment impairment) throws IOException, InterruptedException;
  }
}
