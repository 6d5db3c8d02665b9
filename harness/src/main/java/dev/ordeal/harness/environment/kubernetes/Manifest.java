package dev.ordeal.harness.environment.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/** One object of the user's manifests. */
record Manifest(ObjectNode json) {
  private static final String HOOK = "helm.sh/hook";

  /** When an object is created, by its Helm hook. */
  enum Phase {
    PRE_INSTALL,
    INSTALL,
    POST_INSTALL,
    TEST,
    /** It is for an upgrade, a rollback or the removal. */
    NEVER
  }

  String kind() {
    return json.path("kind").asText();
  }

  String name() {
    return json.at("/metadata/name").asText(json.at("/metadata/generateName").asText());
  }

  /** Returns its kind and name, such as {@code Deployment web}. */
  String id() {
    return kind() + " " + name();
  }

  boolean is(String... kinds) {
    return List.of(kinds).contains(kind());
  }

  private JsonNode annotation(String name) {
    return json.at("/metadata/annotations").path(name);
  }

  Phase phase() {
    List<String> hooks = List.of(annotation(HOOK).asText().split(" *, *", -1));
    if (annotation(HOOK).isMissingNode()) {
      return Phase.INSTALL;
    } else if (hooks.contains("pre-install")) {
      return Phase.PRE_INSTALL;
    } else if (hooks.contains("post-install")) {
      return Phase.POST_INSTALL;
    } else if (hooks.contains("test") || hooks.contains("test-success")) {
      return is("Job", "Pod") ? Phase.TEST : Phase.INSTALL;
    }
    return Phase.NEVER;
  }

  int weight() {
    return annotation(HOOK + "-weight").asInt();
  }

  /** Returns the path of its pods' metadata and spec, such as {@code /spec/template}. */
  private String templatePath() {
    return is("Pod") ? "" : is("CronJob") ? "/spec/jobTemplate/spec/template" : "/spec/template";
  }

  JsonNode template() {
    return json.at(templatePath());
  }

  /** Returns the spec of its pods; a missing node if it has none. */
  JsonNode podSpec() {
    return template().path("spec");
  }

  /** Names a field of its pods' spec for the user. */
  String podField(String field) {
    return id() + ": " + (templatePath() + "/spec/").substring(1).replace('/', '.') + field;
  }

  List<JsonNode> containers() {
    return podSpec().path("containers").valueStream().toList();
  }

  Stream<JsonNode> allContainers() {
    return Stream.concat(podSpec().path("initContainers").valueStream(), containers().stream());
  }

  /** Returns whether a selector's labels are all among those of its pods. */
  boolean hasPodLabels(JsonNode labels) {
    return labels.properties().stream()
        .allMatch(
            each -> template().at("/metadata/labels").path(each.getKey()).equals(each.getValue()));
  }
}
