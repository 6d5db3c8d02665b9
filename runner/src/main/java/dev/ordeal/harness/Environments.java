package dev.ordeal.harness;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.RunningContainers;
import dev.ordeal.environments.docker.compose.ProjectContainers;
import dev.ordeal.environments.local.LocalEnvironment;
import dev.ordeal.environments.simulated.SimEnvironment;
import java.util.List;
import java.util.Map;
import org.testcontainers.containers.ContainerState;

/** The built-in environments, for programs that run trials. */
public final class Environments {
  private Environments() {}

  /** A simulation in one thread and virtual time, for targets that can be simulated. */
  public static SimEnvironment sim() {
    return new SimEnvironment();
  }

  /** Processes on this machine; needs Linux. */
  public static LocalEnvironment local() {
    return new LocalEnvironment();
  }

  /**
   * Containers that a test has started itself. A trial injects faults into them, and leaves them
   * running.
   */
  public static RunningContainers containers(ContainerState... running) {
    return new RunningContainers(List.of(running));
  }

  /**
   * Running containers of a Compose file, one for each node. A trial injects faults into them, and
   * leaves them running.
   *
   * @param project the project's name: that of the file's directory, unless Compose was told
   *     another
   * @param services the services that are nodes, or none if all are
   * @throws IllegalArgumentException with one line if a service has no running container
   * @throws EnvironmentException if there is no engine
   */
  public static RunningContainers compose(String project, String... services)
      throws EnvironmentException {
    return new RunningContainers(ProjectContainers.containers(project, List.of(services)));
  }

  /** Containers on this machine's Docker engine. */
  public static DockerEnvironment docker() {
    return new DockerEnvironment();
  }

  /**
   * Containers on the Docker engines of several machines, which must form a swarm.
   *
   * @param engines their addresses, a manager first: {@code tcp://HOST:PORT} or {@code ssh://HOST}
   * @throws IllegalArgumentException with one line if an address is invalid
   */
  public static DockerEnvironment docker(String... engines) {
    return docker().with(Map.of(DockerEnvironment.ENGINES, String.join(",", engines)));
  }
}
