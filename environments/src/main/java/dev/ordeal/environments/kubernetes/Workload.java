package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.stack.Stack;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A Deployment or StatefulSet, which is a row of the table and one node of a trial. */
record Workload(String node, Manifest manifest) {
  String name() {
    return manifest.name();
  }

  int replicas() {
    return manifest.json().at("/spec/replicas").asInt(1);
  }

  boolean isDeployment() {
    return manifest.is("Deployment");
  }

  /** Returns its name for kubectl. */
  String reference() {
    return manifest.kind().toLowerCase(Locale.ROOT) + "/" + name();
  }

  boolean owns(Pod pod) {
    return pod.owner().equals(manifest.id());
  }

  /** Returns whether a pod's name has the form that its controller gives. */
  boolean hasPodNamed(String pod) {
    return pod.matches(Pattern.quote(name()) + (isDeployment() ? "-[^-]+-[^-]+" : "-\\d+"));
  }

  /** Returns the container that kubectl would choose. */
  String mainContainer() {
    return manifest
        .template()
        .at("/metadata/annotations")
        .path("kubectl.kubernetes.io/default-container")
        .asString(manifest.containers().get(0).path("name").asString(""));
  }

  boolean hasRollingUpdate() {
    return !manifest.json().at("/spec/updateStrategy/type").asString("").equals("OnDelete");
  }

  /** Returns whether a rolling update leaves it at least one pod at all times. */
  boolean rollsWithoutGap() {
    JsonNode strategy = manifest.json().at("/spec/strategy");
    JsonNode unavailable = strategy.at("/rollingUpdate/maxUnavailable");
    return isDeployment()
        ? !strategy.path("type").asString("").equals("Recreate")
            && unavailable.asInt(0) < replicas()
            && !unavailable.asString("").equals("100%")
        : replicas() > 1;
  }

  /** Returns the containers that run a version of an image. */
  List<String> containersWith(String image) {
    return manifest.containers().stream()
        .filter(each ->
            Stack.repository(each.path("image").asString("")).equals(Stack.repository(image)))
        .map(each -> each.path("name").asString(""))
        .toList();
  }
}
