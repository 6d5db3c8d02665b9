package dev.ordeal.harness.environment.docker;

import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.environment.docker.compose.ProjectContainers;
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
