package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Event;
import com.github.dockerjava.api.model.EventType;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.PortMapping;
import dev.ordeal.environments.stack.Stack;
import java.io.Closeable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Looks for the user's own copy of a stack, which tests on the host would reach in place of the
 * trial's.
 */
final class UsersCopy {
  private final DockerClient client;
  private final ComposeFiles file;
  private final String project;
  private final List<Container> containers;

  UsersCopy(DockerClient client, ComposeFiles file) throws EnvironmentException {
    this.client = client;
    this.file = file;
    project = file.usersProject();
    containers = client.listContainersCmd().withShowAll(true).exec();
  }

  private boolean isOfProject(Container container) {
    String its = container.getLabels().getOrDefault(ProjectContainers.PROJECT, "");
    return !its.isEmpty()
        && !OwnProject.isName(its)
        && (its.equals(project)
            || file.folder()
                .toString()
                .equals(container.getLabels().get(ProjectContainers.PROJECT + ".working_dir")));
  }

  /** Refuses if a container's name or the project's name leads to something that runs already. */
  void refuseIfRunning(Stack stack) throws EnvironmentException {
    List<String> names =
        stack.services().stream().flatMap(each -> each.text("container_name").stream()).toList();
    for (Container each : containers) {
      if (!List.of("exited", "created", "dead").contains(each.getState())
          && (isOfProject(each) || names.contains(DockerCleanup.name(each)))) {
        throw refusal("your container %s is running".formatted(DockerCleanup.name(each)));
      }
    }
  }

  /** Returns the volumes of the user's project and containers, and those of these that exist. */
  List<String> volumes(Set<String> named) {
    Set<String> names = new HashSet<>(named);
    containers.stream()
        .filter(this::isOfProject)
        .flatMap(each -> each.getMounts().stream())
        .forEach(mount -> names.add(mount.getName()));
    new DockerCleanup(client)
        .volumesWith(ProjectContainers.PROJECT + "=" + project)
        .forEach(volume -> names.add(volume.getName()));
    return Stream.ofNullable(client.listVolumesCmd().exec().getVolumes())
        .flatMap(List::stream)
        .map(InspectVolumeResponse::getName)
        .filter(names::contains)
        .toList();
  }

  static EnvironmentException usedPort(PortMapping port, ComposeService service) {
    return refusal(
        "port %s of service %s is in use on this machine, perhaps by another search"
            .formatted(port.published().orElse(port.target()), service.name()));
  }

  private static EnvironmentException refusal(String what) {
    return EnvironmentException.refusal(
        what
            + ", and the tests could reach it in place of Ordeal's copy of the stack: stop it first, as with 'docker compose stop'. Tests that use a container_name need 'docker compose down', which keeps only data in named volumes");
  }

  boolean hasName(String name) {
    return containers.stream().map(DockerCleanup::name).anyMatch(name::equals);
  }

  /**
   * Tells of each container of the user's project that is created or started from now on, until the
   * result is closed.
   */
  Closeable watch(Runnable onStart) {
    return client
        .eventsCmd()
        .withEventTypeFilter(EventType.CONTAINER)
        .withEventFilter("create", "start")
        .withLabelFilter(ProjectContainers.PROJECT + "=" + project)
        .exec(
            new ResultCallback.Adapter<Event>() {
              @Override
              public void onNext(Event event) {
                onStart.run();
              }
            });
  }
}
