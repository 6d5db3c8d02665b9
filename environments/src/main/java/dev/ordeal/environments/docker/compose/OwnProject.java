package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Image;
import com.github.dockerjava.api.model.Network;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.DockerEngine;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.environments.docker.cluster.NodeLogs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Compose project that a harness has started for one trial. The project's name identifies the
 * harness, because Compose puts no labels of ours on what it creates.
 */
record OwnProject(DockerClient client, String name) implements Leftover {
  /** The label of the helper that guards a project's way out. Its value is the project. */
  static final String GUARD = "dev.ordeal.guard";

  private static final Pattern NAME = Pattern.compile("ordeal-(\\d+)-(\\w+)-(\\w{8})-\\d+");
  private static final Logger log = LoggerFactory.getLogger(OwnProject.class);
  private static final int LOGGED_LINES = 200;
  private static final int POLL_MILLIS = 200;
  private static final AtomicInteger STARTED = new AtomicInteger();

  /** Names a new project of this harness. */
  static OwnProject next(DockerClient client) {
    HarnessId own = HarnessId.own();
    return new OwnProject(
        client,
        "ordeal-%s-%s-%s-%s"
            .formatted(own.pid(), own.start(), own.host(), STARTED.incrementAndGet()));
  }

  /** Returns the projects whose harness ran on this host and has died. */
  static List<OwnProject> ofDeadHarnesses(DockerClient client) {
    DockerCleanup all = new DockerCleanup(client);
    String label = ProjectContainers.PROJECT;
    Set<String> names = new TreeSet<>();
    all.containersWith(label).forEach(each -> names.add(each.getLabels().get(label)));
    all.volumesWith(label).forEach(each -> names.add(each.getLabels().get(label)));
    all.networksWith(label).forEach(each -> names.add(each.getLabels().get(label)));
    all.containersWith(GUARD).forEach(each -> names.add(each.getLabels().get(GUARD)));
    return names.stream()
        .filter(OwnProject::isDead)
        .map(name -> new OwnProject(client, name))
        .toList();
  }

  static boolean isName(String project) {
    return NAME.matcher(project).matches();
  }

  private static boolean isDead(String project) {
    Matcher name = NAME.matcher(project);
    return name.matches()
        && new HarnessId(Long.parseLong(name.group(1)), name.group(2), name.group(3)).isDead();
  }

  @Override
  public String words() {
    return "Compose project " + name;
  }

  /**
   * Removes only what was created for this project. {@code compose down --volumes} would also
   * delete a volume with a fixed name that held the user's data before.
   */
  @Override
  public void remove() throws EnvironmentException {
    DockerEngine.requireAnswer(client, DockerEngine.PATIENCE);
    DockerCleanup all = new DockerCleanup(client);
    String label = ProjectContainers.PROJECT + "=" + name;
    List<String> left = new ArrayList<>();
    try {
      removeContainers(left);
      if (left.isEmpty()) {
        for (Container guard : all.containers(Map.of(GUARD, name))) {
          left.addAll(
              DockerCleanup.attempt(
                  "guard " + DockerCleanup.name(guard),
                  () -> {
                    EgressGuard.removeRules(client, guard);
                    all.remove(guard);
                  }));
        }
      }
      for (InspectVolumeResponse each : all.volumesWith(label)) {
        left.addAll(DockerCleanup.attempt("volume " + each.getName(), () -> all.remove(each)));
      }
      for (Network each : all.networksWith(label)) {
        left.addAll(DockerCleanup.attempt("network " + each.getName(), () -> all.remove(each)));
      }
      for (String tag : builtImages()) {
        // The layers stay, so that the next build is quick.
        left.addAll(
            DockerCleanup.attempt(
                "image " + tag, () -> client.removeImageCmd(tag).withNoPrune(true).exec()));
      }
    } catch (RuntimeException e) { // Includes an engine that is gone.
      left.add(EngineError.of(e));
    }
    if (!left.isEmpty()) {
      throw new EnvironmentException("not removed: " + String.join("; ", left));
    }
  }

  private void removeContainers(List<String> left) {
    DockerCleanup all = new DockerCleanup(client);
    for (Container each : all.containers(Map.of(ProjectContainers.PROJECT, name))) {
      left.addAll(
          DockerCleanup.attempt("container " + DockerCleanup.name(each), () -> all.remove(each)));
    }
  }

  /** Waits until the containers of a service have exited for good. */
  void awaitEnd(String service, Duration limit, LaunchProgress progress)
      throws EnvironmentException {
    long deadline = System.nanoTime() + limit.toNanos();
    Map<String, String> labels =
        Map.of(ProjectContainers.PROJECT, name, ProjectContainers.SERVICE, service);
    while (!client.listContainersCmd().withLabelFilter(labels).exec().isEmpty()) {
      progress.at(service + " is running", "");
      if (System.nanoTime() > deadline) {
        throw EnvironmentException.neverReady(
            "service %s was taken for a job, but still runs after %d s: if it is a server, name it in --services"
                .formatted(service, limit.toSeconds()));
      }
      if (!Threads.sleep(POLL_MILLIS)) {
        throw new EnvironmentException("interrupted while waiting for service " + service);
      }
    }
  }

  List<Container> running() {
    return client
        .listContainersCmd()
        .withLabelFilter(Map.of(ProjectContainers.PROJECT, name))
        .exec();
  }

  /** Returns the running containers of {@code compose run}. */
  List<String> oneOffs() {
    return client
        .listContainersCmd()
        .withLabelFilter(Map.of(ProjectContainers.PROJECT, name, ProjectContainers.ONE_OFF, "True"))
        .exec()
        .stream()
        .map(Container::getId)
        .toList();
  }

  void removeOneOffsBut(List<String> kept) {
    oneOffs().stream()
        .filter(id -> !kept.contains(id))
        .flatMap(id ->
            DockerCleanup.attempt(
                id,
                () -> client.removeContainerCmd(id).withForce(true).withRemoveVolumes(true).exec())
                .stream())
        .forEach(left -> log.warn("not removed: {}", left));
  }

  boolean hasFailed(String service) {
    return ProjectContainers.created(client, name, List.of(service)).stream()
        .anyMatch(each -> each.getContainerInfo().getState().getExitCodeLong() != 0);
  }

  /** Names each service that has failed or is unhealthy, with the end of its log. */
  String failures() {
    StringBuilder words = new StringBuilder();
    try {
      for (Container each :
          new DockerCleanup(client).containers(Map.of(ProjectContainers.PROJECT, name))) {
        InspectContainerResponse.ContainerState state =
            client.inspectContainerCmd(each.getId()).exec().getState();
        if (state.getExitCodeLong() != 0
            || (state.getHealth() != null && "unhealthy".equals(state.getHealth().getStatus()))) {
          words.append(
              "; service %s %s: %s"
                  .formatted(
                      each.getLabels().get(ProjectContainers.SERVICE),
                      state.getExitCodeLong() == 0
                          ? "is unhealthy"
                          : "exited with code " + state.getExitCodeLong(),
                      new NodeLogs(client).cause(each.getId())));
        }
      }
    } catch (RuntimeException e) {
      log.warn("cannot inspect the containers of {}: {}", name, EngineError.of(e));
    }
    return words.toString();
  }

  /** Writes the end of each container's output to the log, because it is lost with the project. */
  void logOutput() {
    try {
      for (Container each :
          new DockerCleanup(client).containers(Map.of(ProjectContainers.PROJECT, name))) {
        log.info(
            "the output of {} ends with:\n{}",
            DockerCleanup.name(each),
            new NodeLogs(client).tail(each.getId(), LOGGED_LINES));
      }
    } catch (RuntimeException e) {
      log.warn("cannot list the containers of {}: {}", name, EngineError.of(e));
    }
  }

  /** Compose names an image after the project if its service gives no name. */
  private List<String> builtImages() {
    List<String> tags = new ArrayList<>();
    for (Image image : client.listImagesCmd().exec()) {
      tags.addAll(image.getRepoTags() == null ? List.of() : List.of(image.getRepoTags()));
    }
    tags.removeIf(tag -> !tag.startsWith(name + "-") && !tag.startsWith(name + "_"));
    return tags;
  }
}
