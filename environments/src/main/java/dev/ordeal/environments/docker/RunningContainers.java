package dev.ordeal.environments.docker;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.docker.cluster.Engine;
import dev.ordeal.environments.docker.compose.Borrower;
import dev.ordeal.environments.docker.compose.ComposeServices;
import dev.ordeal.environments.docker.compose.DockerLeftovers;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.testcontainers.containers.ContainerState;

/**
 * Containers that a test has started itself, for example with Testcontainers. A trial only adds
 * clients and faults, and leaves the containers running.
 */
public final class RunningContainers implements Environment {

  private final List<ContainerState> containers;

  /** Takes the containers in the order of the nodes n1, n2, …; they must be running. */
  public RunningContainers(List<? extends ContainerState> containers) {
    this.containers = List.copyOf(containers);
    if (containers.isEmpty()) {
      throw new IllegalArgumentException("a trial needs at least one container");
    }
  }

  @Override
  public String name() {
    return "containers";
  }

  @Override
  public OptionalInt nodes() {
    return OptionalInt.of(containers.size());
  }

  @Override
  public Set<Capability> capabilities() {
    return ComposeServices.CAPABILITIES;
  }

  @Override
  public void check(Target target) throws EnvironmentException {
    for (ContainerState container : containers) {
      if (!container.isRunning()) {
        throw new EnvironmentException(
            "a container is not running: start it before the trial, or annotate it with @Container");
      }
    }
  }

  @Override
  public Deployment launch(Target target, ClusterPlan plan) throws EnvironmentException {
    return launch(target, plan, LaunchProgress.NONE);
  }

  @Override
  public Deployment launch(Target target, ClusterPlan plan, LaunchProgress progress)
      throws EnvironmentException {
    check(target);
    return new Borrower(engine(), target, plan, progress, "", Optional.empty(), Optional.empty())
        .borrow(containers, Optional.empty(), List.of());
  }

  @Override
  public List<Leftover> leftovers() {
    try {
      return DockerLeftovers.find(engine());
    } catch (EnvironmentException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  private Engine engine() {
    return new Engine("", containers.get(0).getDockerClient(), Engine.LOOPBACK);
  }
}
