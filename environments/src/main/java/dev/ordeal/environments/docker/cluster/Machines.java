package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.EnvironmentException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * The machines of one trial, usually a single one. Its nodes are dealt to their engines in turn.
 *
 * @param engines the engines; the first one manages the networks that connect them
 * @param nodes the nodes, in order
 */
public record Machines(List<Engine> engines, List<String> nodes) {

  /** Leaves out the machines that get no node. */
  public Machines {
    nodes = List.copyOf(nodes);
    engines = List.copyOf(engines.subList(0, Math.min(engines.size(), nodes.size())));
  }

  /** Returns the engine on which a node runs. */
  Engine of(String node) {
    return engines.get(nodes.indexOf(node) % engines.size());
  }

  Engine first() {
    return engines.get(0);
  }

  public boolean areSeveral() {
    return engines.size() > 1;
  }

  /** Returns the nodes on each machine, by its engine. */
  Map<Engine, List<String>> byEngine() {
    Map<Engine, List<String>> byEngine = new LinkedHashMap<>();
    nodes.forEach(node -> byEngine.computeIfAbsent(of(node), none -> new ArrayList<>()).add(node));
    return byEngine;
  }

  /**
   * Checks that all engines answer.
   *
   * @throws EnvironmentException that names the first one that does not
   */
  public void requireAnswers(Duration limit) throws EnvironmentException {
    for (Engine engine : engines) {
      engine.requireAnswer(limit);
    }
  }

  /**
   * Removes everything with these labels from all machines.
   *
   * @throws EnvironmentException if something is left; the message says what and where
   */
  public void clean(Map<String, String> labels, Executor workers) throws EnvironmentException {
    List<String> left = new ArrayList<>();
    // The network is removed with the first engine, once no other uses it.
    for (int i = engines.size() - 1; i >= 0; i--) {
      try {
        new DockerCleanup(engines.get(i).client()).all(labels, workers);
      } catch (EnvironmentException e) {
        left.add(engines.get(i).named(e.getMessage()));
      }
    }
    if (!left.isEmpty()) {
      throw new EnvironmentException(String.join("; ", left));
    }
  }
}
