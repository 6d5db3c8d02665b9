package dev.ordeal.harness.environment.local;

import dev.ordeal.harness.environment.Environment;
import dev.ordeal.harness.environment.real.NodeEvents;

/** Makes the environment {@code local} with nodes that report their events. */
public final class WatchedProcesses {
  private WatchedProcesses() {}

  /** Returns it. A restart there does not wait for the node to serve: a fault may be due first. */
  public static Environment of(NodeEvents events) {
    return new LocalEnvironment(events);
  }
}
