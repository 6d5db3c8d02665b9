package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.Leftover;
import dev.ordeal.history.text.Json;
import dev.ordeal.targetapi.installed.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The namespace of one copy. Ordeal changes no other. */
record Namespace(Kubectl kubectl) implements Leftover {
  static final String LABEL = "dev.ordeal/copy";
  private static final String HARNESS = "dev.ordeal/harness";
  private static final String PREFIX = "ordeal-";

  /** After Ctrl-C, a trial has a minute for everything. */
  private static final Duration REMOVAL = Duration.ofSeconds(40);

  /** Chooses a name, and creates nothing yet. */
  static Namespace fresh(String context) {
    return new Namespace(
        new Kubectl(context, PREFIX + UUID.randomUUID().toString().substring(0, 13)));
  }

  String name() {
    return kubectl.namespace();
  }

  /** Two machines can have the same id, but only the one that has made a copy has this file. */
  private Path marker() {
    return UserCache.folder("namespaces").resolve(name());
  }

  void create(ObjectNode labels) throws IOException {
    Files.createDirectories(marker().getParent());
    Files.createFile(marker());
    ObjectNode json = Json.JSON.createObjectNode().put("apiVersion", "v1").put("kind", "Namespace");
    ObjectNode metadata = json.putObject("metadata").put("name", name());
    metadata.set("labels", labels.put(LABEL, name()));
    metadata.putObject("annotations").put(HARNESS, HarnessId.own().toString());
    kubectl
        .send(json.toString(), "create", "--raw", "/api/v1/namespaces", "--filename=-")
        .orThrow("create a namespace");
    // Controllers add the account, and often the user's role, a moment later.
    if (!Tool.await(Duration.ofSeconds(15), () -> readAccount().isOk())) {
      readAccount().orThrow("work in a new namespace, which needs the role edit there");
    }
  }

  private Tool.Result readAccount() {
    return kubectl.run("get", "--raw", kubectl.path("serviceaccounts/default"));
  }

  /**
   * Finds the copies of harnesses that have died. For one of another machine, only the end of its
   * relay shows that.
   */
  static List<Leftover> leftovers(String context) {
    List<Leftover> found = new ArrayList<>();
    for (JsonNode json : fresh(context).kubectl.list("/api/v1/namespaces?labelSelector=" + LABEL)) {
      Namespace each = new Namespace(new Kubectl(context, json.at("/metadata/name").asString("")));
      Optional<HarnessId> owner =
          HarnessId.parse(json.at("/metadata/annotations").path(HARNESS).asString(""));
      if (each.name().startsWith(PREFIX)
          && json.at("/metadata/labels").path(LABEL).asString("").equals(each.name())
          && !json.path("metadata").has("deletionTimestamp")
          && owner
              .filter(id ->
                  !id.equals(HarnessId.own())
                      && ((id.isDead() && Files.exists(each.marker()))
                          || Relay.wasAbandoned(each.kubectl)))
              .isPresent()) {
        found.add(each);
      }
    }
    return found;
  }

  @Override
  public String words() {
    return "namespace " + name();
  }

  /** Deletes it if it has Ordeal's label, and waits for a while until it is gone. */
  @Override
  public void remove() throws EnvironmentException {
    String selector = "--selector=" + LABEL + "=" + name();
    Supplier<Tool.Result> delete =
        () -> kubectl.run("delete", "namespaces", selector, "--wait=false");
    // A Ctrl-C in the terminal also ends the kubectl that runs at that moment.
    Tool.Result result = Optional.of(delete.get()).filter(Tool.Result::isOk).orElseGet(delete);
    if (!result.isOk()) {
      throw new EnvironmentException("cannot delete the " + words() + ": " + result.error());
    }
    try {
      Files.deleteIfExists(marker());
    } catch (IOException e) {
      throw new EnvironmentException("cannot delete " + marker() + ": " + e.getMessage(), e);
    }
    if (exists(selector)) {
      kubectl.run("delete", "pods", "--all", "--grace-period=1", "--wait=false");
      kubectl.run(
          "wait", "--for=delete", "namespace/" + name(), "--timeout=" + REMOVAL.toSeconds() + "s");
    }
  }

  private boolean exists(String selector) {
    return !kubectl.run("get", "namespaces", selector, "--output=name").output().isBlank();
  }

  /**
   * Returns a kubeconfig that makes this namespace the current one. It has no credentials, and goes
   * before the user's own files.
   */
  String kubeconfig() {
    JsonNode own =
        Tool.json(
            kubectl
                .run("config", "view", "--minify", "--output=json")
                .orThrow("read the kubeconfig"));
    ObjectNode json =
        Json.JSON
            .createObjectNode()
            .put("apiVersion", "v1")
            .put("kind", "Config")
            .put("current-context", kubectl.context());
    json.putArray("contexts")
        .addObject()
        .put("name", kubectl.context())
        .putObject("context")
        .put("cluster", own.at("/contexts/0/context/cluster").asString(""))
        .put("user", own.at("/contexts/0/context/user").asString(""))
        .put("namespace", name());
    return json.toString();
  }
}
