package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.Containers;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Keeps the output of a copy's pods, which Kubernetes deletes with them. Thread-safe. */
final class PodLogs {
  private final Kubectl kubectl;

  /** For each workload, the output of each run of a container by its id. */
  private final Map<String, Map<String, String>> kept = new HashMap<>();

  PodLogs(Kubectl kubectl) {
    this.kubectl = kubectl;
  }

  /**
   * Returns the lines of a workload, each after its time. Pods that are gone have those that they
   * had at the last call.
   */
  synchronized String read(Workload workload) {
    Map<String, String> runs = kept.computeIfAbsent(workload.name(), any -> new LinkedHashMap<>());
    for (Pod pod : kubectl.podsOf(workload)) {
      for (Pod.Container each : pod.allContainers().toList()) {
        each.lastEnding()
            .filter(ending -> !ending.id().equals(each.id()))
            .ifPresent(ending ->
                fetch(pod, each, "--previous=true").ifPresent(log -> runs.put(ending.id(), log)));
        fetch(pod, each, "--previous=false").ifPresent(log -> runs.put(each.id(), log));
      }
    }
    return String.join("", runs.values());
  }

  private Optional<String> fetch(Pod pod, Pod.Container container, String which) {
    return Optional.of(
            kubectl.run(
                "logs",
                pod.name(),
                "--container=" + container.name(),
                "--timestamps",
                "--tail=" + Containers.LOG_LINES,
                which))
        .filter(Tool.Result::isOk)
        .map(Tool.Result::output);
  }
}
