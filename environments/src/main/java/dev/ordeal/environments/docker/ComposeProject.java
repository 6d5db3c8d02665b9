package dev.ordeal.environments.docker;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.compose.ProjectContainers;
import java.util.List;
import org.testcontainers.containers.ContainerState;

/** The part of {@link ProjectContainers} that releases offer under this name. */
public final class ComposeProject {
  private ComposeProject() {}

  public static List<ContainerState> containers(String project, List<String> services)
      throws EnvironmentException {
    return ProjectContainers.containers(project, services);
  }
}
