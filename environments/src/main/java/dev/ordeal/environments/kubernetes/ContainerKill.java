package dev.ordeal.environments.kubernetes;

import dev.ordeal.history.text.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Kills a container from within, without any privilege. Its first process ignores a SIGKILL from
 * its own namespace, but not the one that the kernel sends when it exceeds a limit of processor
 * time.
 *
 * @param helperImage has the tools, for a container whose image lacks them
 */
record ContainerKill(Kubectl kubectl, PodWaits waits, String helperImage) {
  static final int KILLED = 137;

  /** How long the kubelet may take to report an end, and also to start a helper. */
  private static final Duration REPORT = Duration.ofSeconds(20);

  private static final Duration HELPER = Duration.ofSeconds(10);

  /**
   * Root may limit only its own processes, so it becomes the user of one that has dropped its
   * rights. The kernel checks the limit only while a process runs, so it gets signals that do no
   * harm.
   */
  private static final String LIMIT =
      "limit='prlimit --pid 1 --cpu=0:0'; $limit || setpriv --reuid $(stat -c %u /proc/1) --regid $(stat -c %g /proc/1) --clear-groups $limit || exit; "
          + "i=0; while [ $((i += 1)) -lt 20000 ]; do kill -URG 1; kill -CHLD 1; done 2>/dev/null; sleep 1; ";

  /** A first process that only waits for its children uses no time until they die. */
  private static final String KILL_OTHERS =
      "for i in 1 2 3 4; do kill -9 -1; sleep 0.5; done; true";

  /** Keeps an idle server busy for three seconds. */
  private static final String CONNECT =
      "($host, @ports) = @ARGV; alarm 3; while (@ports) { IO::Socket::INET->new(PeerHost => $host, PeerPort => $_, Timeout => 0.2) for @ports }";

  /**
   * Kills a container. Otherwise this says why not, and its pod must be deleted, since it may keep
   * the limit.
   */
  Optional<String> kill(Pod pod, Pod.Container victim) {
    JsonNode spec = pod.json().path("spec");
    if (spec.path("hostPID").asBoolean(false)) {
      return Optional.of("the cluster has given its pod the processes of the node");
    }
    String script = (pod.sharesProcesses() ? "" : LIMIT) + KILL_OTHERS;
    List<String> connect = connectCommand(pod);
    Tool.THREADS.execute(() -> Tool.run(connect, ""));
    Tool.Result inside =
        kubectl.run("exec", pod.name(), "--container=" + victim.name(), "--", "sh", "-c", script);
    // The script ends with its container, unless it kills that from a namespace of the whole pod.
    if (inside.isOk() && !pod.sharesProcesses() && ending(pod, victim, kubectl.pods()).isEmpty()) {
      return Optional.of("its first process stayed idle");
    }
    boolean needsHelper = !inside.isOk() && inside.code() != KILLED;
    if (needsHelper
        && !addHelper(pod, victim, script).isOk()
        && ending(pod, victim, kubectl.pods()).isEmpty()) {
      return Optional.of(
          "that needs sh and prlimit in its image, or the right to patch pods/ephemeralcontainers");
    }
    return Optional.of("its first process has outlived the kill")
        .filter(any ->
            !waits.await(
                needsHelper ? HELPER : REPORT, pods -> ending(pod, victim, pods).isPresent()));
  }

  private List<String> connectCommand(Pod pod) {
    Stream<JsonNode> ports =
        Stream.concat(
            pod.json().path("spec").findValues("containerPort").stream(),
            kubectl.list(kubectl.path("endpoints")).stream()
                .flatMap(each -> each.findValues("port").stream()));
    return kubectl.command(
        Stream.concat(
                Stream.of(
                    "exec",
                    Relay.POD,
                    "--",
                    "perl",
                    "-MIO::Socket::INET",
                    "-e",
                    CONNECT,
                    pod.json().at("/status/podIP").asString("")),
                ports.map(node -> node.asString("")).distinct())
            .toList());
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
        .filter(each ->
            each.path("name").asString("").equals(victim.name()) && each.has("securityContext"))
        .forEach(each -> helper.set("securityContext", each.get("securityContext")));
    return kubectl.run(
        "patch", "pod", pod.name(), "--subresource=ephemeralcontainers", "--patch=" + patch);
  }
}
