package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.EngineEndpoint;
import dev.ordeal.environments.docker.cluster.TarArchive;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.environments.stack.VolumeMount;
import dev.ordeal.harness.target.IdleProgram;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.testcontainers.containers.ContainerState;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces single containers of a trial's own Compose project. Compose itself would replace all
 * replicas at once, so it is only asked for the missing one.
 */
final class ContainerReplacer {
  private static final String ANONYMOUS = "[0-9a-f]{64}";
  private static final int DELETED = 2;

  /** The keys that Compose carries out when it starts a container, and the engine does not know. */
  private static final List<String> OF_START =
      List.of("configs", "secrets", "pre_start", "post_start");

  private final ComposeFiles file;
  private final ComposeConfig config;
  private final OwnProject project;
  private final EngineEndpoint engine;
  private final HelperContainers helpers;

  /** The services that get another image. */
  private final Map<String, String> nextImages;

  /** The service of each new container that Compose has yet to start. */
  private final Map<String, String> unstarted = new HashMap<>();

  private final List<String> complaints = new CopyOnWriteArrayList<>();

  ContainerReplacer(
      ComposeFiles file,
      ComposeConfig config,
      OwnProject project,
      EngineEndpoint engine,
      HelperContainers helpers,
      Map<String, String> nextImages) {
    this.file = file;
    this.config = config;
    this.project = project;
    this.engine = engine;
    this.helpers = helpers;
    this.nextImages = nextImages;
  }

  /**
   * Replaces a stopped container by a stopped one of the same name, and returns the files that were
   * only in the old one.
   */
  List<String> replace(String name) throws EnvironmentException {
    DockerClient client = project.client();
    InspectContainerResponse old =
        CommandContainer.named(client, name)
            .orElseThrow(() -> new EnvironmentException("container " + name + " is gone"));
    String service = old.getConfig().getLabels().get(ProjectContainers.SERVICE);
    ComposeConfig next = nextConfig(service);
    ObjectNode keys = next.services().get(service);
    List<String> files = writtenFiles(old, keys);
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
    file.upOnly(
        engine, project.name(), next, List.of("--no-start", "--no-recreate"), List.of(service));
    InspectContainerResponse created =
        containersOf(service)
            .filter(each -> !before.contains(each.getId()))
            .findFirst()
            .orElseThrow(
                () -> new EnvironmentException("Compose has created no container for " + service));
    if (!created.getName().equals(old.getName())) {
      try (ContainerRenumbering renumbering = new ContainerRenumbering(engine)) {
        renumbering.createTwin(
            created.getId(), name, old.getConfig().getLabels().get(ProjectContainers.NUMBER));
      } catch (IOException e) {
        throw new EnvironmentException("cannot reach the engine: " + e.getMessage(), e);
      }
      client.removeContainerCmd(created.getId()).withRemoveVolumes(true).exec();
    }
    holder.ifPresent(helpers::remove);
    // Compose 1 connects a container to its further networks only when it starts it.
    if (OF_START.stream().anyMatch(keys::has) || keys.path("networks").size() > 1) {
      unstarted.put(name, service);
    }
    return files;
  }

  private ComposeConfig nextConfig(String service) {
    ComposeConfig next = config.copy();
    if (nextImages.containsKey(service)) {
      next.services().get(service).put("image", nextImages.get(service)).remove("build");
    }
    return next;
  }

  /** Returns how Compose starts a new container that needs more than the engine gives it. */
  Optional<Runnable> firstStart(String name) {
    return Optional.ofNullable(unstarted.remove(name)).map(service -> () -> start(name, service));
  }

  Stack stack() {
    return Stack.of(config.root());
  }

  /** Starts the containers that these services have, whatever they depend on. */
  void start(List<String> services) throws EnvironmentException {
    file.upOnly(engine, project.name(), config, List.of("--detach", "--no-recreate"), services);
  }

  private void start(String name, String service) {
    try {
      file.upOnly(
          engine,
          project.name(),
          nextConfig(service),
          List.of("--detach", "--no-recreate"),
          List.of(service));
    } catch (EnvironmentException e) {
      if (CommandContainer.named(project.client(), name)
          .filter(found -> !"created".equals(found.getState().getStatus()))
          .isEmpty()) {
        throw new IllegalStateException(e.getMessage(), e);
      }
      // After a hook that fails, Compose leaves the container running, and so the tests can judge.
      complaints.add(e.getMessage());
    }
  }

  List<String> complaints() {
    List<String> all = List.copyOf(complaints);
    complaints.removeAll(all);
    return all;
  }

  /**
   * Replaces all containers of these services by running ones that only wait for commands. Their
   * program is copied in, since an engine such as Docker in Docker cannot mount this machine's
   * files.
   */
  void replaceByIdle(List<String> services, byte[] program) throws EnvironmentException {
    ComposeConfig idle = config.copy();
    for (ObjectNode service : idle.services().values()) {
      IdleProgram.replaceCommandOf(service);
      service.remove("read_only");
      // A published port would accept connections although nothing listens behind it.
      service.remove(List.of("depends_on", "ports", "pre_start", "post_start"));
    }
    file.upOnly(engine, project.name(), idle, List.of("--no-start", "--force-recreate"), services);
    for (ContainerState each :
        ProjectContainers.created(project.client(), project.name(), services)) {
      new TarArchive()
          .program(IdleProgram.PATH.substring(1), program)
          .copyTo(project.client(), each.getContainerId());
    }
    file.upOnly(engine, project.name(), idle, List.of("--detach", "--no-recreate"), services);
  }

  /**
   * Returns the volumes that the engine has made for these services, and the file does not name.
   */
  List<String> anonymousVolumes(List<String> services) {
    String text = config.root().toString();
    return services.stream()
        .flatMap(this::containersOf)
        .flatMap(container -> container.getMounts().stream())
        .map(mount -> Objects.toString(mount.getName(), ""))
        .filter(name -> name.matches(ANONYMOUS) && !text.contains(name))
        .toList();
  }

  private Stream<InspectContainerResponse> containersOf(String service) {
    return ProjectContainers.created(project.client(), project.name(), List.of(service)).stream()
        .map(ContainerState::getContainerInfo);
  }

  private List<String> writtenFiles(InspectContainerResponse container, ObjectNode keys) {
    Set<String> paths = new TreeSet<>();
    Stream.ofNullable(project.client().containerDiffCmd(container.getId()).exec())
        .flatMap(List::stream)
        .filter(change -> change.getKind() != DELETED)
        .forEach(change -> paths.add(change.getPath()));
    List.copyOf(paths).forEach(path -> paths.remove(path.substring(0, path.lastIndexOf('/'))));
    container.getMounts().forEach(mount -> paths.remove(mount.getDestination().getPath()));
    // Compose writes these into the new container too.
    for (String key : List.of("configs", "secrets")) {
      keys.path(key)
          .forEach(each ->
              paths.remove(each.path("target").asString("/" + each.path("source").asString(""))));
    }
    return List.copyOf(paths);
  }
}
