package dev.ordeal.environments.kubernetes;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.ErrorLines;
import dev.ordeal.report.secret.Secrets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Waits for the pods of a copy. It gives up early on what the cluster cannot do for them, such as
 * pulling an image, so that the stack is never blamed for that.
 */
final class PodWaits {
  /** Pulls are tried again, and so is the creation of a pod. */
  private static final Duration PASSING = Duration.ofSeconds(15);

  /** A pod has no node until its volume exists, and no configuration until a Job has made it. */
  private static final Duration SLOWLY_PASSING = Duration.ofSeconds(60);

  private static final List<String> OF_IMAGES =
      List.of("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName");

  /** What keeps a pod from running, and how long that may last. */
  private record Obstacle(String subject, String words, Duration patience) {}

  private final Kubectl kubectl;
  private final Duration limit;
  private volatile boolean isClosed;

  /** Creates one for pods that get this long to start. */
  PodWaits(Kubectl kubectl, Duration limit) {
    this.kubectl = kubectl;
    this.limit = limit;
  }

  Duration limit() {
    return limit;
  }

  /**
   * Waits until the pods pass a test, and returns false if the time ends first.
   *
   * @throws ClusterException if the cluster cannot run one of them
   */
  boolean await(Duration longest, Predicate<List<Pod>> isDone) {
    Map<String, Long> sinceNanos = new HashMap<>();
    long beganNanos = System.nanoTime();
    List<Obstacle> present = new ArrayList<>();
    boolean hasPassed =
        Tool.await(
            longest,
            () -> {
              if (isClosed) {
                throw new ClusterException("the copy has been removed");
              }
              List<Pod> pods = kubectl.pods();
              if (isDone.test(pods)) {
                return true;
              }
              long now = System.nanoTime();
              present.clear();
              if (now - beganNanos > PASSING.toNanos() / 3) {
                present.addAll(obstacles(pods));
              }
              sinceNanos.keySet().retainAll(present.stream().map(Obstacle::subject).toList());
              for (Obstacle each : present) {
                if (now - sinceNanos.computeIfAbsent(each.subject, any -> now)
                    > each.patience.toNanos()) {
                  throw new ClusterException(each.words);
                }
              }
              return false;
            });
    if (!hasPassed && !present.isEmpty()) {
      throw new ClusterException(present.get(0).words);
    }
    return hasPassed;
  }

  private List<Obstacle> obstacles(List<Pod> pods) {
    List<Event> events = kubectl.events();
    List<Obstacle> all = missingSecrets(pods);
    for (Pod pod : pods) {
      boolean getsNode =
          events.stream()
              .anyMatch(each ->
                  each.objectUid().equals(pod.uid())
                      && List.of("TriggeredScaleUp", "Nominated").contains(each.reason()));
      pod.unscheduled()
          .map(why -> "pod %s is not scheduled: %s".formatted(pod.name(), why))
          .ifPresent(
              words -> all.add(new Obstacle(pod.uid(), words, getsNode ? limit : SLOWLY_PASSING)));
      pod.allContainers()
          .flatMap(each -> each.waiting().stream())
          .forEach(waiting -> {
            String words =
                "pod %s cannot start: %s: %s"
                    .formatted(pod.name(), waiting.reason(), waiting.message());
            if (OF_IMAGES.contains(waiting.reason())) {
              all.add(new Obstacle(pod.uid() + " image", words, PASSING));
            } else if (waiting.reason().equals("CreateContainerConfigError")) {
              all.add(new Obstacle(pod.uid() + " configuration", words, SLOWLY_PASSING));
            }
          });
    }
    // The last word of a controller is a refusal, as by Pod Security or a quota.
    Map<String, Event> latest = new TreeMap<>();
    events.forEach(each -> latest.put(each.objectUid(), each));
    latest.values().stream()
        .filter(each -> each.reason().equals("FailedCreate"))
        .forEach(each ->
            all.add(new Obstacle(each.objectUid(), "a pod is refused: " + each.words(), PASSING)));
    return all;
  }

  /** A Job may still create a Secret, and an image may need no pull secret. */
  private List<Obstacle> missingSecrets(List<Pod> pods) {
    List<Obstacle> all = new ArrayList<>();
    List<Pod> jobs =
        pods.stream().filter(pod -> pod.owner().startsWith("Job ") && !pod.hasSucceeded()).toList();
    String words =
        "pod %s needs the Secret %s, which the manifests lack: add its file to --kubernetes after a comma, or copy it from the cluster with --share secret/NAMESPACE/%2$s";
    for (Pod pod : pods.stream().filter(each -> each.phase().equals("Pending")).toList()) {
      boolean lacksImage =
          pod.allContainers()
              .flatMap(each -> each.waiting().stream())
              .anyMatch(each -> OF_IMAGES.contains(each.reason()));
      Duration patience = lacksImage || jobs.stream().allMatch(pod::equals) ? PASSING : limit;
      pod.secrets(lacksImage)
          .distinct()
          .filter(name -> kubectl.read(kubectl.path("secrets/" + name)).isEmpty())
          .forEach(
              name -> all.add(new Obstacle(name, words.formatted(pod.name(), name), patience)));
    }
    return all;
  }

  /** Says so if a workload has fewer ready pods than replicas, with the answer to their probe. */
  Optional<String> unready(Workload workload, List<Pod> pods) {
    List<Pod> own = pods.stream().filter(pod -> workload.owns(pod) && !pod.isEnding()).toList();
    long ready = own.stream().filter(Pod::serves).count();
    if (ready >= workload.replicas()) {
      return Optional.empty();
    }
    List<String> others = own.stream().filter(pod -> !pod.serves()).map(Pod::uid).toList();
    return Optional.of(
        "has %s of %s ready".formatted(ready, Phrases.count(workload.replicas(), "pod"))
            + kubectl.events().stream()
                .filter(each -> each.isWarning() && others.contains(each.objectUid()))
                .reduce((earlier, later) -> later)
                .map(each -> " (" + each.quote() + ")")
                .orElse(""));
  }

  /** Says why a pod does not serve, from its last crash or else its last warning. */
  String trouble(Pod pod) {
    List<Event> events =
        kubectl.events().stream().filter(each -> each.objectUid().equals(pod.uid())).toList();
    // A container that the kubelet has stopped for its probe has not crashed.
    return events.stream()
        .filter(event -> pod.allContainers().anyMatch(each -> event.hasStopped(pod, each)))
        .findFirst()
        .map(Event::words)
        .or(() ->
            pod.allContainers()
                .filter(
                    each -> each.lastEnding().filter(ending -> ending.exitCode() != 0).isPresent())
                .findFirst()
                .map(each ->
                    "%s of pod %s ends with %s"
                        .formatted(each.name(), pod.name(), crash(kubectl, pod, each))))
        .or(() ->
            events.stream()
                .filter(Event::isWarning)
                .reduce((earlier, later) -> later)
                .map(Event::words))
        .orElse("pod %s is %s, and not ready".formatted(pod.name(), pod.phase()));
  }

  /** Describes the last ending of a container, with the error in its log. */
  static String crash(Kubectl kubectl, Pod pod, Pod.Container container) {
    Pod.Ending ending = container.lastEnding().orElseThrow();
    String log =
        kubectl
            .run(
                "logs",
                pod.name(),
                "--container=" + container.name(),
                "--tail=200",
                "--previous=" + container.isRunning())
            .output();
    return "exit code "
        + ending.exitCode()
        + (ending.reason().equals("OOMKilled") ? " (out of memory)" : "")
        + ErrorLines.lastWords(Secrets.masked(log).lines().toList()).map(": "::concat).orElse("");
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Ends all waits. */
  void close() {
    isClosed = true;
  }
}
