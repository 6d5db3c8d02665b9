package dev.ordeal.environments.local;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.real.NodeEvents;

/** Makes the environment {@code local} with nodes that report their events. */
public final class WatchedProcesses {
  private WatchedProcesses() {}

  /**
   * Returns the environment. Its restarts do not wait for the node to serve, because a fault may be
   * due first.
   */
  public static Environment of(NodeEvents events) {
    return new LocalEnvironment(events);
  }
}
