package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Container;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.DockerEngine;
import dev.ordeal.environments.docker.cluster.DockerLibrary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.testcontainers.containers.ContainerState;

/** Finds the running containers of a Compose file by the labels that Compose gives them. */
public final class ProjectContainers {
  static final String PROJECT = "com.docker.compose.project";
  static final String SERVICE = "com.docker.compose.service";
  static final String NUMBER = "com.docker.compose.container-number";

  /** Marks the containers of {@code compose run}. */
  static final String ONE_OFF = "com.docker.compose.oneoff";

  private ProjectContainers() {}

  /** A container as it was when it was found. */
  private record Found(DockerClient client, InspectContainerResponse info)
      implements ContainerState {
    @Override
    public DockerClient getDockerClient() {
      return client;
    }

    @Override
    public InspectContainerResponse getContainerInfo() {
      return info;
    }

    @Override
    public List<Integer> getExposedPorts() {
      return List.of();
    }
  }

  /**
   * Returns the containers of a project.
   *
   * @param services the services to take, in this order; none for all, by name
   * @throws IllegalArgumentException if one has no running container; the message says which have
   * @throws EnvironmentException if no container engine answers
   */
  public static List<ContainerState> containers(String project, List<String> services)
      throws EnvironmentException {
    DockerLibrary.require();
    DockerClient client = DockerEngine.find().client();
    return among(
        client,
        client.listContainersCmd().withLabelFilter(List.of(PROJECT)).exec(),
        project,
        services);
  }

  /** Returns the containers of a project's services, including those that have exited. */
  static List<ContainerState> created(DockerClient client, String project, List<String> services) {
    return among(client, new DockerCleanup(client).containersWith(PROJECT), project, services);
  }

  private static List<ContainerState> among(
      DockerClient client, List<Container> all, String project, List<String> services) {
    List<Container> running =
        all.stream()
            .filter(each -> !"True".equals(each.getLabels().get(ONE_OFF)))
            .sorted(Comparator.comparingInt(ProjectContainers::number))
            .toList();
    List<Container> ours =
        running.stream().filter(each -> project.equals(each.getLabels().get(PROJECT))).toList();
    if (ours.isEmpty()) {
      throw new IllegalArgumentException(
          "Compose project \"%s\" has no running container; running projects: %s"
              .formatted(project, names(running, PROJECT)));
    }
    List<ContainerState> found = new ArrayList<>();
    for (String service : services.isEmpty() ? names(ours, SERVICE) : services) {
      List<Container> ofService =
          ours.stream().filter(each -> service.equals(each.getLabels().get(SERVICE))).toList();
      if (ofService.isEmpty()) {
        throw new IllegalArgumentException(
            "service \"%s\" of Compose project \"%s\" has no running container; running services: %s"
                .formatted(service, project, names(ours, SERVICE)));
      }
      for (Container each : ofService) {
        found.add(new Found(client, client.inspectContainerCmd(each.getId()).exec()));
      }
    }
    return found;
  }

  private static int number(Container container) {
    try {
      return Integer.parseInt(container.getLabels().getOrDefault(NUMBER, "1"));
    } catch (NumberFormatException e) {
      return 1;
    }
  }

  private static Set<String> names(List<Container> containers, String label) {
    Set<String> names = new TreeSet<>();
    containers.forEach(each -> names.add(each.getLabels().getOrDefault(label, "?")));
    return names;
  }
}
