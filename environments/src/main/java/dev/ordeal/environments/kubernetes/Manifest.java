package dev.ordeal.environments.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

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

  /**
   * A text in it, decoded if it is stored in Base64.
   *
   * @param key the last name of its path, or the name of the variable whose value it is
   */
  record Text(String path, String key, String value) {}

  List<Text> texts() {
    List<Text> all = new ArrayList<>();
    withTexts(text -> {
      all.add(text);
      return text.value;
    });
    return all;
  }

  /** Returns a copy with another value for each text. */
  Manifest withTexts(Function<Text, String> change) {
    return new Manifest((ObjectNode) changed(json.deepCopy(), "", "", change));
  }

  private JsonNode changed(JsonNode node, String path, String key, Function<Text, String> change) {
    for (Map.Entry<String, JsonNode> each : node.properties()) {
      String name = each.getKey().equals("value") ? node.path("name").asString("") : each.getKey();
      each.setValue(changed(each.getValue(), path + "." + each.getKey(), name, change));
    }
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      String item = path + "[" + node.get(i).path("name").asString(Integer.toString(i)) + "]";
      ((ArrayNode) node).set(i, changed(node.get(i), item, key, change));
    }
    if (!node.isString()) {
      return node;
    }
    boolean isEncoded = path.startsWith(is("Secret") ? ".data." : ".binaryData.");
    String value = isEncoded ? decoded(node.asString("")) : node.asString("");
    String next = change.apply(new Text(path.substring(1), key, value));
    return next.equals(value) ? node : StringNode.valueOf(isEncoded ? encoded(next) : next);
  }

  static String encoded(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  private static String decoded(String base64) {
    try {
      return new String(Base64.getMimeDecoder().decode(base64), UTF_8);
    } catch (IllegalArgumentException refusedByTheCluster) {
      return base64;
    }
  }

  /** Returns whether a word is its kind, its name, or both, as in {@code Deployment/web}. */
  boolean isNamed(String word) {
    return Stream.of(kind(), name(), kind() + "/" + name()).anyMatch(word::equalsIgnoreCase);
  }

  String kind() {
    return json.path("kind").asString("");
  }

  String name() {
    return json.at("/metadata/name").asString(json.at("/metadata/generateName").asString(""));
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
    List<String> hooks = List.of(annotation(HOOK).asString("").split(" *, *", -1));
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
    return annotation(HOOK + "-weight").asInt(0);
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
