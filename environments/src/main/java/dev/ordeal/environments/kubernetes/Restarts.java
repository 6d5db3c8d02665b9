package dev.ordeal.environments.kubernetes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds out why the containers of a copy's workloads have ended. Thread-safe. */
final class Restarts {
  /** A container that the kubelet has stopped because its probe failed. */
  record ByProbe(Workload workload, String container, String podUid) {}

  private final Kubectl kubectl;
  private final List<Workload> workloads;

  /** The ids of the runs whose ends are explained, or that Ordeal has tried to kill. */
  private final Set<String> known = new HashSet<>();

  /** The ids of the runs that share their processes with one that Ordeal has killed. */
  private final Set<String> besideKills = new HashSet<>();

  private final Set<String> crashed = new HashSet<>();
  private final Map<String, List<String>> crashes = new HashMap<>();
  private final List<ByProbe> byProbes = new ArrayList<>();

  Restarts(Kubectl kubectl, List<Workload> workloads) {
    this.kubectl = kubectl;
    this.workloads = workloads;
  }

  synchronized void expectKill(Pod pod, Pod.Container container) {
    known.add(container.id());
    if (pod.sharesProcesses()) {
      pod.allContainers().forEach(each -> besideKills.add(each.id()));
    }
  }

  /** Looks for new endings. Only the last of each container can be seen. */
  synchronized void look(List<Pod> pods) {
    for (Workload workload : workloads) {
      for (Pod pod :
          pods.stream().filter(each -> workload.owns(each) && !each.isEnding()).toList()) {
        for (Pod.Container container : pod.allContainers().toList()) {
          container
              .lastEnding()
              .filter(ending -> known.add(ending.id()))
              .ifPresent(ending -> explain(workload, pod, container, ending));
        }
      }
    }
  }

  /** In a pod that is not being deleted, the kubelet stops a container only for a failed probe. */
  private void explain(Workload workload, Pod pod, Pod.Container container, Pod.Ending ending) {
    if (kubectl.events().stream().anyMatch(each -> each.hasStopped(pod, container))) {
      byProbes.add(new ByProbe(workload, container.name(), pod.uid()));
    } else if (ending.exitCode() != 0
        && !(ending.exitCode() == ContainerKill.KILLED && besideKills.contains(ending.id()))) {
      crashed.add(ending.id());
      crashes
          .computeIfAbsent(workload.name(), any -> new ArrayList<>())
          .add(PodWaits.crash(kubectl, pod, container));
    }
  }

  synchronized List<String> crashes(Workload workload) {
    return List.copyOf(crashes.getOrDefault(workload.name(), List.of()));
  }

  /** Returns the exit code of a container that has crashed and does not run yet. */
  synchronized Optional<Integer> pendingCrash(List<Pod> pods) {
    return pods.stream()
        .filter(pod -> !pod.isEnding())
        .flatMap(Pod::allContainers)
        .filter(Pod.Container::awaitsRestart)
        .flatMap(each -> each.lastEnding().stream())
        .filter(ending -> crashed.contains(ending.id()))
        .map(Pod.Ending::exitCode)
        .findFirst();
  }

  /** Returns those since the last call. */
  synchronized List<ByProbe> takeByProbes() {
    List<ByProbe> taken = List.copyOf(byProbes);
    byProbes.clear();
    return taken;
  }
}
