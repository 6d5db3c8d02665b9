package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.docker.cluster.DockerCleanup;
import dev.ordeal.environments.docker.cluster.Engine;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.environments.docker.cluster.Labels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Finds the containers, volumes and networks of trials whose harness ran on this host and has died.
 */
public final class DockerLeftovers {
  private DockerLeftovers() {}

  /**
   * Lists them in the order in which they can be removed: containers before what they use.
   *
   * @throws EnvironmentException if the engine does not answer
   */
  public static List<Leftover> find(Engine engine) throws EnvironmentException {
    DockerCleanup cleanup = new DockerCleanup(engine.client());
    List<Leftover> found = new ArrayList<>();
    try {
      for (InspectVolumeResponse note : cleanup.volumesWith(Loan.CONTAINER)) {
        if (isDead(note.getLabels())) {
          found.add(faults(note, engine));
        }
      }
      // Processes go first, because they use the containers of networks and disks.
      Comparator<Container> order =
          Comparator.comparing(
              (Container container) -> container.getLabels().getOrDefault(Labels.ROLE, ""),
              Comparator.reverseOrder());
      cleanup.containersWith(Labels.HARNESS).stream()
          .filter(container -> isDead(container.getLabels()))
          .sorted(order.thenComparing(DockerCleanup::name))
          .forEach(container ->
              found.add(
                  new Found(
                      "container "
                          + DockerCleanup.name(container)
                          + of(container.getLabels(), engine),
                      () -> cleanup.remove(container))));
      for (InspectVolumeResponse volume : cleanup.volumesWith(Labels.HARNESS)) {
        if (isDead(volume.getLabels()) && !volume.getLabels().containsKey(Loan.CONTAINER)) {
          found.add(
              new Found(
                  "volume " + volume.getName() + of(volume.getLabels(), engine),
                  () -> cleanup.remove(volume)));
        }
      }
      for (Network network : cleanup.networksWith(Labels.HARNESS)) {
        if (isDead(network.getLabels())) {
          found.add(
              new Found(
                  "network " + network.getName() + of(network.getLabels(), engine),
                  () -> cleanup.remove(network)));
        }
      }
      found.addAll(OwnProject.ofDeadHarnesses(engine.client()));
    } catch (RuntimeException e) { // Includes an engine that is gone.
      throw new EnvironmentException(
          engine.named("cannot list the leftovers of trials: " + EngineError.of(e)), e);
    }
    return found;
  }

  /**
   * Returns the faults that may be in force in a borrowed container. Their record is removed only
   * once the container is restored.
   */
  private static Found faults(InspectVolumeResponse record, Engine engine) {
    Map<String, String> note = record.getLabels();
    Loan loan = Loan.noted(engine.client(), note);
    Labels own = new Labels(note.get(Labels.TRIAL), HarnessId.own());
    return new Found(
        "the faults of container %.12s%s".formatted(loan.container(), of(note, engine)),
        () -> {
          try {
            loan.giveBack(new HelperContainers(engine, own, LaunchProgress.NONE));
          } catch (RuntimeException e) {
            throw new IllegalStateException(
                "%s; to leave it as it is, run 'docker volume rm %s'"
                    .formatted(EngineError.of(e), record.getName()),
                e);
          }
          new DockerCleanup(engine.client()).remove(record);
        });
  }

  private static boolean isDead(Map<String, String> labels) {
    return HarnessId.parse(labels.getOrDefault(Labels.HARNESS, ""))
        .map(HarnessId::isDead)
        .orElse(false);
  }

  private static String of(Map<String, String> labels, Engine engine) {
    String where = engine.name().isEmpty() ? "" : " on " + engine.name();
    return where + " (of trial " + labels.get(Labels.TRIAL) + ")";
  }

  /** A container, volume or network. */
  private record Found(String words, Runnable cleanup) implements Leftover {
    @Override
    public void remove() throws EnvironmentException {
      List<String> left = DockerCleanup.attempt(words, cleanup);
      if (!left.isEmpty()) {
        throw new EnvironmentException("not removed: " + left.get(0));
      }
    }
  }
}
