package dev.ordeal.environments.kubernetes;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.target.PodFault;
import dev.ordeal.history.text.Json;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Carries out the faults of a copy's pods. Each method blocks until its effect has been seen. */
record PodFaults(
    KubernetesTarget target,
    Kubectl kubectl,
    PodWaits waits,
    Restarts restarts,
    Findings findings,
    PodLogs logs) {
  /**
   * After this long, the time in which the stack must recover begins to count for pods that are not
   * ready.
   */
  private static final Duration RETURN = Duration.ofMinutes(1);

  /** Kubernetes pauses for at most five minutes between two starts of a container. */
  private static final Duration LONGEST_BACK_OFF = Duration.ofMinutes(6);

  private static final Duration TOLD_BACK_OFF = Duration.ofSeconds(3);

  /** A budget needs a moment to count a pod that has just become ready. */
  private static final Duration BUDGET_DELAY = Duration.ofSeconds(10);

  Effect inject(PodFault fault, Workload workload) {
    findings.faultBegins(workload);
    List<Pod> pods = kubectl.podsOf(workload).stream().filter(pod -> !pod.isEnding()).toList();
    Effect effect =
        pods.isEmpty()
            ? missed(workload.name() + " had no pod")
            : switch (fault) {
              case KILL_CONTAINER -> kill(workload, pods.get(0));
              case EVICT -> evict(workload, pods.get(0));
              case ROLL_OUT -> rollOut(workload, pods);
              case SCALE_DOWN -> scaleDown(workload);
            };
    if (effect.status() != Status.INSTALLED) {
      findings.caveat(Phrases.capitalized(effect.seen()) + ".");
    }
    if (fault != PodFault.SCALE_DOWN) {
      settle(workload);
    }
    return effect;
  }

  private static Effect missed(String why) {
    return new Effect(Status.REFUSED, why);
  }

  private static Effect seen(String words) {
    return new Effect(Status.INSTALLED, words);
  }

  private Effect kill(Workload workload, Pod pod) {
    Optional<Pod.Container> victim =
        pod.container(workload.mainContainer()).filter(Pod.Container::isRunning);
    if (victim.isEmpty()) {
      return missed(
          "the container of %s was not killed: it did not run".formatted(workload.name()));
    }
    restarts.expectKill(pod, victim.get());
    Optional<String> obstacle =
        new ContainerKill(kubectl, waits, target.relayImage()).kill(pod, victim.get());
    if (obstacle.isEmpty()) {
      return seen("%s of pod %s was killed".formatted(workload.mainContainer(), pod.name()));
    }
    findings.deletedInstead(workload, obstacle.get());
    logs.read(workload);
    deleteAtOnce(pod);
    return awaitGone(List.of(pod))
        ? seen("pod %s was deleted".formatted(pod.name()))
        : missed("the deleted pod of %s has not ended".formatted(workload.name()));
  }

  /**
   * Without any grace, a StatefulSet would start a second pod on the volume of one that still runs.
   */
  private void deleteAtOnce(Pod pod) {
    kubectl.run("delete", "pod", pod.name(), "--grace-period=1", "--wait=false");
  }

  /** A pod that a budget protects for ever is deleted, as an operator would have to. */
  private Effect evict(Workload workload, Pod pod) {
    Tool.await(BUDGET_DELAY, () -> fullBudget(workload).isEmpty());
    Tool.Result answer =
        kubectl.send(
            "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"%s\"}}"
                .formatted(pod.name()),
            "create",
            "--raw",
            kubectl.path("pods/" + pod.name() + "/eviction"),
            "--filename=-");
    Optional<Manifest> budget = answer.isOk() ? Optional.empty() : fullBudget(workload);
    if (budget.isEmpty()) {
      answer.orThrow("evict the pod " + pod.name());
    } else if (!isWhole(workload, kubectl.pods())) {
      return missed(
          "no pod of %s could be evicted, since not all were ready".formatted(workload.name()));
    } else {
      findings.evictionRefused(workload, budget.get(), answer.error());
      kubectl.run("delete", "pod", pod.name(), "--wait=false").orThrow("delete a pod");
    }
    return awaitGone(List.of(pod))
        ? seen("pod %s is gone".formatted(pod.name()))
        : missed("the evicted pod of %s has not ended".formatted(workload.name()));
  }

  private Optional<Manifest> fullBudget(Workload workload) {
    return kubectl
        .list("/apis/policy/v1/namespaces/" + kubectl.namespace() + "/poddisruptionbudgets")
        .stream()
        .filter(each -> each.at("/status/disruptionsAllowed").asInt(0) == 0)
        .filter(each -> workload.manifest().hasPodLabels(each.at("/spec/selector/matchLabels")))
        .map(each -> new Manifest((ObjectNode) each))
        .findFirst();
  }

  private Effect rollOut(Workload workload, List<Pod> old) {
    if (!workload.hasRollingUpdate()) {
      return missed(
          workload.name() + " has no rolling update, since its updateStrategy is OnDelete");
    }
    ObjectNode patch = Json.JSON.createObjectNode();
    ObjectNode template = patch.putObject("spec").putObject("template");
    template
        .putObject("metadata")
        .putObject("annotations")
        .put("dev.ordeal/update", UUID.randomUUID().toString());
    Optional.ofNullable(target.nextImages().get(workload.name()))
        .ifPresent(image ->
            workload
                .containersWith(image)
                .forEach(name ->
                    template
                        .withObjectProperty("spec")
                        .withArrayProperty("containers")
                        .addObject()
                        .put("name", name)
                        .put("image", image)));
    kubectl
        .run("patch", workload.reference(), "--patch=" + patch)
        .orThrow("update " + workload.name());
    // Pods are replaced one by one, and each gets the time of a start.
    for (long left = old.size(); left > 0; left = remaining(old, kubectl.pods())) {
      long before = left;
      if (!waits.await(waits.limit(), pods -> remaining(old, pods) < before)) {
        return stuck(workload);
      }
    }
    return seen(
        "its %s been replaced".formatted(old.size() == 1 ? "pod has" : old.size() + " pods have"));
  }

  /** Takes the update back, so that its pods do not disturb later cells. */
  private Effect stuck(Workload workload) {
    String why =
        kubectl.podsOf(workload).stream()
            .filter(pod -> !pod.isReady() && !pod.isEnding())
            .findFirst()
            .map(pod -> ": " + waits.trouble(pod))
            .orElse("");
    kubectl
        .run("rollout", "undo", workload.reference())
        .orThrow("undo the update of " + workload.name());
    return missed(
        "the rolling update of %s was stuck for %s, and was undone%s"
            .formatted(workload.name(), Durations.text(waits.limit()), why));
  }

  private static long remaining(List<Pod> old, List<Pod> pods) {
    return pods.stream()
        .filter(pod -> old.stream().map(Pod::uid).anyMatch(pod.uid()::equals))
        .count();
  }

  private boolean awaitGone(List<Pod> old) {
    return waits.await(waits.limit(), pods -> remaining(old, pods) == 0);
  }

  /** Removes all pods at once. Each gets its stop signal, and is killed a second later. */
  Effect scaleDown(Workload workload) {
    restarts.look(kubectl.pods());
    logs.read(workload);
    scale(workload, 0);
    List<Pod> old = kubectl.podsOf(workload);
    old.forEach(this::deleteAtOnce);
    return waits.await(waits.limit(), pods -> pods.stream().noneMatch(workload::owns))
        ? seen("it has no pod")
        : missed("the pods of %s have not ended".formatted(workload.name()));
  }

  private void scale(Workload workload, int replicas) {
    kubectl
        .run("scale", workload.reference(), "--replicas=" + replicas)
        .orThrow("scale " + workload.name());
  }

  Effect scaleUp(Workload workload) {
    scale(workload, workload.replicas());
    return seen("it may have its " + Phrases.count(workload.replicas(), "pod"));
  }

  Effect restore(Workload workload) {
    Effect effect = scaleUp(workload);
    settle(workload);
    return effect;
  }

  private static boolean isWhole(Workload workload, List<Pod> pods) {
    return pods.stream().filter(workload::owns).filter(Pod::serves).count() >= workload.replicas();
  }

  /**
   * Waits until a workload is ready. Then each container that Kubernetes holds back gets one more
   * start, with all that it depends on in place.
   */
  private void settle(Workload workload) {
    waits.await(RETURN, pods -> isWhole(workload, pods));
    List<Pod> present = kubectl.pods();
    restarts.look(present);
    Set<String> held = heldBack(present);
    long beganNanos = System.nanoTime();
    waits.await(LONGEST_BACK_OFF, pods -> Collections.disjoint(held, heldBack(pods)));
    Duration waited = Duration.ofNanos(System.nanoTime() - beganNanos);
    if (!held.isEmpty() && waited.compareTo(TOLD_BACK_OFF) > 0) {
      findings.caveat(
          "Kubernetes held a container back after its restarts (CrashLoopBackOff). That wait is part of what users saw, but not of the time in which the stack must recover.");
    }
  }

  /** Returns the ids of the runs that Kubernetes has not followed with a new one yet. */
  private Set<String> heldBack(List<Pod> pods) {
    return pods.stream()
        .filter(
            pod -> !pod.isEnding() && target.workloads().stream().anyMatch(each -> each.owns(pod)))
        .flatMap(Pod::allContainers)
        .filter(each -> each.awaitsRestart() && each.waiting().isPresent())
        .map(each -> each.lastEnding().orElseThrow().id())
        .collect(Collectors.toSet());
  }
}
