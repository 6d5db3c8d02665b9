package dev.ordeal.harness.environment.docker;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.stack.VolumeMount;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.testcontainers.containers.ContainerState;

/**
 * Replaces single containers of a trial's own Compose project. Compose itself would replace all
 * replicas at once, so it is only asked for the missing one.
 *
 * @param nextImages the services that get another image
 */
record ContainerReplacer(
    ComposeFile file,
    ComposeConfig config,
    OwnProject project,
    EngineEndpoint engine,
    HelperContainers helpers,
    Map<String, String> nextImages) {
  private static final String ANONYMOUS = "[0-9a-f]{64}";
  private static final int DELETED = 2;

  /**
   * Replaces a stopped container by a stopped one of the same name, and returns the files that were
   * only in the old one.
   */
  List<String> replace(String name) throws EnvironmentException {
    DockerClient client = project.client();
    InspectContainerResponse old = client.inspectContainerCmd(name).exec();
    String service = old.getConfig().getLabels().get(ComposeProject.SERVICE);
    List<String> files = writtenFiles(old);
    ComposeConfig next = new ComposeConfig(config.root().deepCopy());
    ObjectNode keys = next.services().get(service);
    if (nextImages.containsKey(service)) {
      keys.put("image", nextImages.get(service)).remove("build");
    }
    // Volumes that are handed on in this way stay anonymous, and so are deleted with their last
    // container.
    Optional<String> holder =
        old.getMounts().stream()
                .anyMatch(each -> Objects.toString(each.getName(), "").matches(ANONYMOUS))
            ? Optional.of(helpers.holdingVolumesOf(old.getId()))
            : Optional.empty();
    if (holder.isPresent()) {
      keys.withArrayProperty("volumes").removeIf(each -> VolumeMount.of(each).isAnonymous());
      keys.withArrayProperty("volumes_from").add("container:" + holder.get());
    }
    List<String> before = containersOf(service).map(InspectContainerResponse::getId).toList();
    client.removeContainerCmd(old.getId()).withForce(true).exec();
    file.createMissing(engine, project.name(), next, service);
    InspectContainerResponse created =
        containersOf(service)
            .filter(each -> !before.contains(each.getId()))
            .findFirst()
            .orElseThrow(
                () -> new EnvironmentException("Compose has created no container for " + service));
    if (!created.getName().equals(old.getName())) {
      client.renameContainerCmd(created.getId()).withName(name).exec();
    }
    holder.ifPresent(helpers::remove);
    return files;
  }

  private Stream<InspectContainerResponse> containersOf(String service) {
    return ComposeProject.created(project.client(), project.name(), List.of(service)).stream()
        .map(ContainerState::getContainerInfo);
  }

  private List<String> writtenFiles(InspectContainerResponse container) {
    Set<String> paths = new TreeSet<>();
    Stream.ofNullable(project.client().containerDiffCmd(container.getId()).exec())
        .flatMap(List::stream)
        .filter(change -> change.getKind() != DELETED)
        .forEach(change -> paths.add(change.getPath()));
    List.copyOf(paths).forEach(path -> paths.remove(path.substring(0, path.lastIndexOf('/'))));
    container.getMounts().forEach(mount -> paths.remove(mount.getDestination().getPath()));
    return List.copyOf(paths);
  }
}
