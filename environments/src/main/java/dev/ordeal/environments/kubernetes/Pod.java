package dev.ordeal.environments.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A pod as it is now.
 *
 * @param owner the kind and name of its Deployment, StatefulSet or Job, as {@link Manifest#id}
 * @param unscheduled says why it has no node, if the scheduler has found none
 */
record Pod(
    String name,
    String uid,
    String owner,
    String phase,
    boolean isReady,
    boolean isEnding,
    Optional<String> unscheduled,
    List<Container> initContainers,
    List<Container> containers,
    JsonNode json) {
  /**
   * How a run of a container has ended.
   *
   * @param startedAt by the cluster's clock, like {@link Event#time}
   */
  record Ending(String id, int exitCode, String reason, String startedAt) {}

  /** Why a container does not run. */
  record Waiting(String reason, String message) {}

  /** A container of the pod, with the id of its latest run. */
  record Container(
      String name,
      String id,
      int restarts,
      boolean isRunning,
      Optional<Waiting> waiting,
      Optional<Ending> lastEnding) {
    private static Container of(JsonNode json) {
      JsonNode state = json.path("state");
      return new Container(
          json.path("name").asString(""),
          json.path("containerID").asString(""),
          json.path("restartCount").asInt(0),
          state.has("running"),
          Optional.ofNullable(state.get("waiting"))
              .map(each ->
                  new Waiting(each.path("reason").asString(""), each.path("message").asString(""))),
          Optional.ofNullable(
                  (state.has("terminated") ? state : json.path("lastState")).get("terminated"))
              .map(each ->
                  new Ending(
                      each.path("containerID").asString(""),
                      each.path("exitCode").asInt(0),
                      each.path("reason").asString(""),
                      each.path("startedAt").asString(""))));
    }

    /** Returns whether it has ended, and Kubernetes has not started it again yet. */
    boolean awaitsRestart() {
      return !isRunning && lastEnding.isPresent();
    }
  }

  static Pod of(JsonNode json) {
    JsonNode metadata = json.path("metadata");
    return new Pod(
        metadata.path("name").asString(""),
        metadata.path("uid").asString(""),
        owner(metadata),
        json.at("/status/phase").asString(""),
        condition(json, "Ready", "True").isPresent(),
        metadata.has("deletionTimestamp"),
        condition(json, "PodScheduled", "False").map(each -> each.path("message").asString("")),
        json.at("/status/initContainerStatuses").valueStream().map(Container::of).toList(),
        json.at("/status/containerStatuses").valueStream().map(Container::of).toList(),
        json);
  }

  /** A Deployment's ReplicaSet has its name, and then the hash of the pod's template. */
  private static String owner(JsonNode metadata) {
    String kind = metadata.at("/ownerReferences/0/kind").asString("");
    String name = metadata.at("/ownerReferences/0/name").asString("");
    return kind.equals("ReplicaSet")
        ? "Deployment " + name.replaceFirst("-[^-]+$", "")
        : kind + " " + name;
  }

  static Optional<JsonNode> condition(JsonNode object, String type, String status) {
    return object
        .at("/status/conditions")
        .valueStream()
        .filter(each -> each.path("type").asString("").equals(type))
        .filter(each -> each.path("status").asString("").equals(status))
        .findFirst();
  }

  /** Returns the names of the Secrets without which it cannot start. */
  Stream<String> secrets(boolean withPullSecrets) {
    List<JsonNode> uses = new ArrayList<>();
    List.of("secret", "secretRef", "secretKeyRef").forEach(key -> json.findValues(key, uses));
    if (withPullSecrets) {
      json.at("/spec/imagePullSecrets").forEach(uses::add);
    }
    return uses.stream()
        .filter(each -> !each.path("optional").asBoolean(false))
        .map(each -> each.path("secretName").asString(each.path("name").asString("")));
  }

  boolean sharesProcesses() {
    return json.at("/spec/shareProcessNamespace").asBoolean(false);
  }

  boolean serves() {
    return isReady && !isEnding;
  }

  boolean hasSucceeded() {
    return phase.equals("Succeeded");
  }

  boolean hasFailed() {
    return phase.equals("Failed");
  }

  Stream<Container> allContainers() {
    return Stream.concat(initContainers.stream(), containers.stream());
  }

  Optional<Container> container(String wanted) {
    return containers.stream().filter(each -> each.name.equals(wanted)).findFirst();
  }
}
