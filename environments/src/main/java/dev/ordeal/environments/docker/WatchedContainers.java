package dev.ordeal.environments.docker;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.real.NodeEvents;
import java.util.Optional;

/** Makes the environment {@code docker} with nodes that report their events. */
public final class WatchedContainers {
  private WatchedContainers() {}

  /** Returns the environment. Its engine must see the files of this machine. */
  public static Environment of(NodeEvents events) {
    return new DockerEnvironment(Optional.of(events), Optional.empty());
  }
}
