package dev.ordeal.harness.drive;

import dev.ordeal.harness.environment.Deployment;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Starts nodes that have exited by themselves, while a trial waits for the cluster. */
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

  /** Returns the failure of a node that has exited again after its last allowed restart. */
  public Optional<StoppedNodes> hopeless(List<String> exited) {
    return exited.stream()
        .filter(node -> restarts.getOrDefault(node, 0) >= LivenessFailure.RESTARTS)
        .findFirst()
        .map(node -> LivenessFailure.cannotStart(node, deployment));
  }

  public void restart(List<String> exited) {
    exited.forEach(node -> restarts.merge(node, 1, Integer::sum));
    if (!exited.isEmpty()) {
      start.accept(new LinkedHashSet<>(exited));
    }
  }
}
