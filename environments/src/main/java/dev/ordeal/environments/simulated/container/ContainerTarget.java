package dev.ordeal.environments.simulated.container;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Target;

/** A target whose simulated nodes run images. The simulation does not ask it for a launch. */
public interface ContainerTarget extends Target {
  ContainerSpec container(NodeView view, Volumes volumes) throws EnvironmentException;
}
