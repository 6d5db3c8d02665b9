package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.Uninterrupted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/** Finds the containers, volumes and networks of trials by their labels, and removes them. */
public final class DockerCleanup {
  private static final int ATTEMPTS = 20;
  private static final int RETRY_MILLIS = 250;

  private final DockerClient client;

  public DockerCleanup(DockerClient client) {
    this.client = client;
  }

  /** Returns all containers with these labels, running or not. */
  public List<Container> containers(Map<String, String> labels) {
    return client.listContainersCmd().withShowAll(true).withLabelFilter(labels).exec();
  }

  /** Returns all containers that have the label, with any value. */
  public List<Container> containersWith(String label) {
    return client.listContainersCmd().withShowAll(true).withLabelFilter(List.of(label)).exec();
  }

  /** Returns all networks that have the label, with any value. */
  public List<Network> networksWith(String label) {
    return client.listNetworksCmd().withFilter("label", List.of(label)).exec();
  }

  /** Returns all volumes that have the label, with any value. */
  public List<InspectVolumeResponse> volumesWith(String label) {
    List<InspectVolumeResponse> volumes =
        client.listVolumesCmd().withFilter("label", List.of(label)).exec().getVolumes();
    return volumes == null
        ? List.of()
        : volumes.stream().sorted(Comparator.comparing(InspectVolumeResponse::getName)).toList();
  }

  /**
   * Removes all containers, volumes and networks with these labels.
   *
   * @throws EnvironmentException if something is left; the message names it
   */
  public void all(Map<String, String> labels, Executor workers) throws EnvironmentException {
    List<String> left = new ArrayList<>();
    try {
      DockerEngine.requireAnswer(client, DockerEngine.PATIENCE);
      // The process goes before the containers whose network, disk and clock it uses.
      for (String role : List.of(Labels.PROCESS, Labels.NETWORK, Labels.DISKS, Labels.CLOCKS)) {
        List<Container> some =
            containers(labels).stream()
                .filter(container -> role.equals(container.getLabels().get(Labels.ROLE)))
                .toList();
        Parallel.each(
                workers,
                some,
                container -> attempt("container " + name(container), () -> remove(container)))
            .values()
            .forEach(left::addAll);
      }
      for (InspectVolumeResponse volume : volumesWith(Labels.TRIAL)) {
        if (volume.getLabels().entrySet().containsAll(labels.entrySet())) {
          left.addAll(attempt("volume " + volume.getName(), () -> remove(volume)));
        }
      }
      for (Network network : networksWith(Labels.TRIAL)) {
        if (network.getLabels().entrySet().containsAll(labels.entrySet())) {
          left.addAll(attempt("network " + network.getName(), () -> remove(network)));
        }
      }
    } catch (EnvironmentException | RuntimeException e) { // Includes an engine that is gone.
      left.add(EngineError.of(e));
    }
    if (!left.isEmpty()) {
      throw new EnvironmentException("not removed: " + String.join("; ", left));
    }
  }

  /** Removes a container and its volumes, even if it is running or paused. */
  public void remove(Container container) {
    client.removeContainerCmd(container.getId()).withForce(true).withRemoveVolumes(true).exec();
  }

  /** Removes a volume that no container uses. */
  public void remove(InspectVolumeResponse volume) {
    client.removeVolumeCmd(volume.getName()).exec();
  }

  /** Removes a network without containers. */
  public void remove(Network network) {
    client.removeNetworkCmd(network.getId()).exec();
  }

  /** Undoes a launch. */
  @FunctionalInterface
  public interface Undo {
    void run() throws EnvironmentException;
  }

  /** Undoes a failed launch, even in an interrupted thread, and returns the exception to throw. */
  public static EnvironmentException afterFailedLaunch(Exception failure, Undo undo) {
    EnvironmentException why =
        failure instanceof EnvironmentException known
            ? known
            : new EnvironmentException(EngineError.of(failure), failure);
    return Uninterrupted.get(() -> {
      try {
        undo.run();
        return why;
      } catch (EnvironmentException left) {
        return new EnvironmentException(why.getMessage() + "; " + left.getMessage(), why);
      }
    });
  }

  /** Returns the container's name as Docker shows it. */
  public static String name(Container container) {
    String[] names = container.getNames();
    return names == null || names.length == 0 ? container.getId() : names[0].replaceFirst("^/", "");
  }

  /**
   * Retries a removal until the object is gone, also while someone else is removing it. Returns an
   * empty list, or one line with the object and the reason why it could not be removed.
   */
  public static List<String> attempt(String what, Runnable removal) {
    String error = "";
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        removal.run();
        return List.of();
      } catch (NotFoundException gone) {
        return List.of();
      } catch (ConflictException beingRemoved) {
        error = EngineError.of(beingRemoved);
      } catch (RuntimeException e) { // Includes an engine that is gone.
        error = EngineError.of(e);
      }
      if (!Threads.sleep(RETRY_MILLIS)) {
        break;
      }
    }
    return List.of(what + " (" + error + ")");
  }
}
