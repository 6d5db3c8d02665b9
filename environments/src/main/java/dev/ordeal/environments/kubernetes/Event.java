package dev.ordeal.environments.kubernetes;

import dev.ordeal.report.secret.Secrets;
import tools.jackson.databind.JsonNode;

/**
 * An event of Kubernetes. It stands for all its repetitions.
 *
 * @param object the name of what it is about
 * @param part the container that it is about, as in {@code spec.containers{web}}
 * @param time of its last repetition by the cluster's clock, which sorts as a text
 */
record Event(
    String uid,
    String object,
    String objectUid,
    String part,
    String reason,
    String message,
    boolean isWarning,
    String time) {
  static Event of(JsonNode json) {
    return new Event(
        json.at("/metadata/uid").asString(""),
        json.at("/involvedObject/name").asString(""),
        json.at("/involvedObject/uid").asString(""),
        json.at("/involvedObject/fieldPath").asString(""),
        json.path("reason").asString(""),
        json.path("message").asString(""),
        json.path("type").asString("").equals("Warning"),
        json.path("lastTimestamp").asString(json.at("/metadata/creationTimestamp").asString("")));
  }

  /** Returns whether the kubelet has stopped the last run of a container that has ended. */
  boolean hasStopped(Pod pod, Pod.Container container) {
    return reason.equals("Killing")
        && objectUid.equals(pod.uid())
        && part.endsWith("{" + container.name() + "}")
        && container.lastEnding().filter(run -> time.compareTo(run.startedAt()) > 0).isPresent();
  }

  String words() {
    return Secrets.masked("%s: %s: ".formatted(object, reason)) + quote();
  }

  String quote() {
    return Secrets.masked(message.strip().replaceAll("\\s+", " "));
  }
}
