package dev.ordeal.harness.environment.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.history.text.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Kills a container from within, without any privilege. Its first process ignores a SIGKILL from
 * its own namespace, but not the one that the kernel sends when it exceeds a limit of processor
 * time.
 *
 * @param helperImage has the tools, for a container whose image lacks them
 */
record ContainerKill(Kubectl kubectl, PodWaits waits, String helperImage) {
  static final int KILLED = 137;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /**
   * Root may limit only its own processes, so it becomes the user of one that has dropped its
   * rights. A first process that only waits for its children uses no time until they die.
   */
  private static final String LIMIT =
      "limit='prlimit --pid 1 --cpu=0:0'; $limit || setpriv --reuid $(stat -c %u /proc/1) --regid $(stat -c %g /proc/1) --clear-groups $limit || exit; sleep 1; ";

  private static final String KILL_OTHERS = "kill -9 -1; true";

  /** Kills a container. If it does not end with exit code 137, this says what happened instead. */
  Optional<String> kill(Pod pod, Pod.Container victim) {
    JsonNode spec = pod.json().path("spec");
    if (spec.path("hostPID").asBoolean()) {
      return Optional.of("the cluster has given its pod the processes of the node");
    }
    String script = (spec.path("shareProcessNamespace").asBoolean() ? "" : LIMIT) + KILL_OTHERS;
    Tool.Result inside =
        kubectl.run("exec", pod.name(), "--container=" + victim.name(), "--", "sh", "-c", script);
    if (!inside.isOk() && inside.code() != KILLED) {
      Tool.Result beside = addHelper(pod, victim, script);
      if (!beside.isOk() && ending(pod, victim, kubectl.pods()).isEmpty()) {
        return Optional.of(
            "that needs sh and prlimit in its image, or the right to patch pods/ephemeralcontainers");
      }
    }
    if (!waits.await(PATIENCE, pods -> ending(pod, victim, pods).isPresent())) {
      return Optional.of("its first process has outlived the kill");
    }
    return ending(pod, victim, kubectl.pods())
        .filter(each -> each.exitCode() != KILLED)
        .map(each -> "it ended with exit code %s, not %s".formatted(each.exitCode(), KILLED));
  }

  private static Optional<Pod.Ending> ending(Pod pod, Pod.Container victim, List<Pod> pods) {
    return pods.stream()
        .filter(each -> each.uid().equals(pod.uid()))
        .flatMap(each -> each.container(victim.name()).flatMap(Pod.Container::lastEnding).stream())
        .filter(each -> each.id().equals(victim.id()))
        .findFirst();
  }

  /** Adds an ephemeral container that sees the victim's processes, and has its user. */
  private Tool.Result addHelper(Pod pod, Pod.Container victim, String script) {
    ObjectNode patch = Json.JSON.createObjectNode();
    ObjectNode helper =
        patch
            .putObject("spec")
            .putArray("ephemeralContainers")
            .addObject()
            .put("name", "ordeal-kill-" + pod.json().at("/spec/ephemeralContainers").size())
            .put("image", helperImage)
            .put("imagePullPolicy", "IfNotPresent")
            .put("targetContainerName", victim.name());
    helper.putArray("command").add("sh").add("-c").add(script);
    pod.json()
        .at("/spec/containers")
        .valueStream()
        .filter(
            each -> each.path("name").asText().equals(victim.name()) && each.has("securityContext"))
        .forEach(each -> helper.set("securityContext", each.get("securityContext")));
    return kubectl.run(
        "patch", "pod", pod.name(), "--subresource=ephemeralcontainers", "--patch=" + patch);
  }
}
