package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Creates the objects of a copy in the order of their Helm hooks, and waits until it serves.
 *
 * @param limit how long each hook, and then the stack, may take
 */
record Installation(Kubectl kubectl, PodWaits waits, Duration limit, LaunchProgress progress) {
  /**
   * Installs these objects.
   *
   * @throws ClusterException with the cause, if a pod never serves or a Job fails
   */
  void install(List<Manifest> all) {
    List<Manifest> early = of(all, Manifest.Phase.PRE_INSTALL);
    runHooks(early);
    List<Manifest> main =
        of(all, Manifest.Phase.INSTALL).stream()
            .sorted(Comparator.comparing(each -> !each.podSpec().isMissingNode()))
            .toList();
    // A hook often has a ConfigMap or Secret of its own, under the name of the later one.
    main.stream()
        .filter(each -> early.stream().map(Manifest::id).anyMatch(each.id()::equals))
        .forEach(each ->
            kubectl
                .run("delete", each.kind(), each.name())
                .orThrow("delete the hook " + each.id()));
    kubectl.create(main);
    runHooks(of(all, Manifest.Phase.POST_INSTALL));
    await(main);
  }

  private static List<Manifest> of(List<Manifest> all, Manifest.Phase phase) {
    return all.stream().filter(each -> each.phase() == phase).toList();
  }

  private void runHooks(List<Manifest> hooks) {
    for (Manifest hook :
        hooks.stream()
            .sorted(
                Comparator.comparingInt(Manifest::weight)
                    .thenComparing(each -> !each.podSpec().isMissingNode())
                    .thenComparing(Manifest::name))
            .toList()) {
      kubectl.create(List.of(hook));
      await(List.of(hook));
    }
  }

  void await(List<Manifest> objects) {
    List<Manifest> open = new ArrayList<>(objects);
    open.removeIf(each ->
        !each.is("Deployment", "StatefulSet", "Job", "Pod")
            || each.json().at("/spec/suspend").asBoolean(false));
    boolean hasStarted =
        waits.await(
            limit,
            pods -> {
              progress.at(
                  "waiting for", String.join(", ", open.stream().map(Manifest::id).toList()));
              open.removeIf(each -> isDone(each, podsOf(each, pods)));
              return open.isEmpty();
            });
    if (!hasStarted) {
      throw notStarted(
          open.get(0),
          "is not ready after "
              + (limit.equals(waits.limit()) ? "the setup-limit of " : "")
              + Durations.text(limit));
    }
  }

  private static List<Pod> podsOf(Manifest manifest, List<Pod> pods) {
    return pods.stream()
        .filter(pod ->
            manifest.is("Pod")
                ? pod.name().equals(manifest.name())
                : pod.owner().equals(manifest.id()))
        .toList();
  }

  private boolean isDone(Manifest manifest, List<Pod> pods) {
    if (manifest.is("Job")) {
      // Kubernetes may delete a finished Job at once.
      Optional<JsonNode> job =
          kubectl.list("/apis/batch/v1/namespaces/" + kubectl.namespace() + "/jobs").stream()
              .filter(each -> each.at("/metadata/name").asString("").equals(manifest.name()))
              .findFirst();
      if (job.flatMap(each -> Pod.condition(each, "Failed", "True")).isPresent()) {
        throw notStarted(manifest, "has failed");
      }
      return job.map(each -> Pod.condition(each, "Complete", "True").isPresent()).orElse(true);
    }
    if (manifest.is("Pod")) {
      if (pods.stream().anyMatch(Pod::hasFailed)) {
        throw notStarted(manifest, "has failed");
      }
      boolean isHook = manifest.phase() != Manifest.Phase.INSTALL;
      return pods.stream().anyMatch(pod -> pod.hasSucceeded() || (pod.serves() && !isHook));
    }
    return pods.stream().filter(Pod::serves).count()
        >= manifest.json().at("/spec/replicas").asInt(1);
  }

  private ClusterException notStarted(Manifest manifest, String what) {
    return new ClusterException(
        manifest.id()
            + " "
            + what
            + podsOf(manifest, kubectl.pods()).stream()
                .filter(pod -> !pod.serves() || manifest.is("Job"))
                .findFirst()
                .map(pod -> ": " + waits.trouble(pod))
                .orElse(""));
  }
}
