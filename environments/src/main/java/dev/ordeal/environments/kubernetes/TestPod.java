package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.Containers;
import dev.ordeal.history.text.Json;
import dev.ordeal.workload.settings.Durations;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import tools.jackson.databind.node.ObjectNode;

/** One run of tests that are a Job or a Pod, as a new pod that is not restarted. */
final class TestPod implements Containers.Execution {
  private final Kubectl kubectl;
  private final String name = "ordeal-tests-" + UUID.randomUUID().toString().substring(0, 8);
  private final CompletableFuture<Containers.Exit> exit;
  private volatile boolean isKilled;

  TestPod(Kubectl kubectl, PodWaits waits, Manifest tests) {
    this.kubectl = kubectl;
    ObjectNode pod = Json.JSON.createObjectNode().put("apiVersion", "v1").put("kind", "Pod");
    ObjectNode metadata = pod.putObject("metadata").put("name", name);
    for (String key : List.of("labels", "annotations")) {
      Optional.ofNullable(tests.template().path("metadata").get(key))
          .ifPresent(value -> metadata.set(key, value));
    }
    pod.set("spec", tests.podSpec().deepCopy());
    pod.withObjectProperty("spec").put("restartPolicy", "Never");
    exit = CompletableFuture.supplyAsync(() -> run(new Manifest(pod), waits), Tool.THREADS);
  }

  private Optional<Pod> ended(List<Pod> pods) {
    return pods.stream()
        .filter(pod -> pod.name().equals(name) && (pod.hasSucceeded() || pod.hasFailed()))
        .findFirst();
  }

  private Containers.Exit run(Manifest pod, PodWaits waits) {
    kubectl.create(List.of(pod));
    waits.await(Durations.LONGEST, pods -> isKilled || ended(pods).isPresent());
    OptionalInt code =
        ended(kubectl.pods()).stream()
            .mapToInt(each ->
                each.allContainers()
                    .flatMap(container -> container.lastEnding().stream())
                    .mapToInt(Pod.Ending::exitCode)
                    .filter(own -> own != 0 && each.hasFailed())
                    .findFirst()
                    .orElse(each.hasFailed() ? 1 : 0))
            .findFirst();
    String output = outputSoFar();
    kubectl.run("delete", "pod", name, "--grace-period=1", "--wait=false");
    return new Containers.Exit(code, output);
  }

  @Override
  public CompletionStage<Containers.Exit> exit() {
    return exit;
  }

  @Override
  public void kill() {
    isKilled = true;
  }

  @Override
  public String outputSoFar() {
    return kubectl.run("logs", name, "--all-containers", "--tail=" + Containers.LOG_LINES).output();
  }
}
