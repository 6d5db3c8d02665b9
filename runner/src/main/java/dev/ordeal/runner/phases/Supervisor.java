package dev.ordeal.runner.phases;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.SimulatedPrograms;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Starts nodes that have exited by themselves, while a trial waits for the cluster. It leaves the
 * services of a Compose file to their restart policy.
 */
public final class Supervisor {
  private final Deployment deployment;
  private final Consumer<Set<String>> start;
  private final Map<String, Integer> restarts = new HashMap<>();

  public Supervisor(Deployment deployment, Consumer<Set<String>> start) {
    this.deployment = deployment;
    this.start = start;
  }

  /** Returns those of these nodes that have exited. */
  public List<String> exited(List<String> nodes) {
    return nodes.stream().filter(deployment.exited()::contains).toList();
  }

  /** Returns the failure of a node that has exited, and gets no further restart. */
  public Optional<StoppedNodes> hopeless(List<String> exited) {
    return exited.stream()
        .filter(
            node -> staysDown(node) || restarts.getOrDefault(node, 0) >= LivenessFailure.RESTARTS)
        .findFirst()
        .map(node ->
            staysDown(node)
                ? LivenessFailure.staysDown(node, deployment)
                : LivenessFailure.cannotStart(node, deployment));
  }

  private boolean staysDown(String node) {
    return deployment instanceof SimulatedPrograms programs && programs.staysDown(node);
  }

  public void restart(List<String> exited) {
    Set<String> starting = new LinkedHashSet<>(exited);
    starting.removeIf(this::staysDown);
    starting.forEach(node -> restarts.merge(node, 1, Integer::sum));
    if (!starting.isEmpty()) {
      start.accept(starting);
    }
  }
}
