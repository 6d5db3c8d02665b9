package dev.ordeal.simulator.thread;

import java.util.Optional;

/** The blocker on which a thread parks while it waits for another host. */
public interface Awaited {
  /** Returns the name of the awaited host, if there is one. */
  Optional<String> awaitedHost();
}
