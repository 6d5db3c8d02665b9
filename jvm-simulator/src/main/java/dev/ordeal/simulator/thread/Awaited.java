package dev.ordeal.simulator.thread;

import java.util.Optional;

/** What a thread parks on while it waits for another host. */
public interface Awaited {
  /** Returns that host, if there is one. */
  Optional<String> awaitedHost();
}
