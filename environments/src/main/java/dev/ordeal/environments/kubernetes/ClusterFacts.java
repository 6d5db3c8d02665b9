package dev.ordeal.environments.kubernetes;

import dev.ordeal.workload.settings.Nearest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What Ordeal reads in a cluster outside of its copies. */
final class ClusterFacts {
  /** The last columns of {@code kubectl api-resources}: the version, the scope and the kind. */
  private static final Pattern RESOURCE = Pattern.compile("(?m)(\\S+) +(?:true|false) +(\\w+)$");

  private final Kubectl kubectl;
  private final String version;
  private final List<String> namespaces;
  private final Map<String, Optional<List<String>>> services = new HashMap<>();

  /**
   * Checks the context and the user's rights, and throws a {@link ClusterException} if they do not
   * serve.
   */
  ClusterFacts(String context) {
    List<String> known =
        Tool.run(List.of("kubectl", "config", "get-contexts", "--output=name"), "")
            .orThrow("read the kubeconfig")
            .lines()
            .toList();
    if (!known.contains(context)) {
      throw new ClusterException(
          "--context: "
              + (known.isEmpty()
                  ? "kubectl knows no context: set KUBECONFIG"
                  : Nearest.unknown("context", context, known)));
    }
    kubectl = Namespace.fresh(context).kubectl();
    Tool.Result answer = kubectl.run("get", "--raw", "/version", "--request-timeout=15s");
    version =
        Tool.json(answer.orThrow("reach the cluster of " + context))
            .path("gitVersion")
            .asString("");
    for (String verb : List.of("create", "list", "delete")) {
      if (!kubectl.run("auth", "can-i", verb, "namespaces").isOk()) {
        throw new ClusterException(
            "the user of %s may not %s namespaces: Ordeal needs create, list and delete for them, and the role edit in them"
                .formatted(context, verb));
      }
    }
    namespaces = names(kubectl.list("/api/v1/namespaces").stream());
  }

  private static List<String> names(Stream<JsonNode> objects) {
    return objects.map(each -> each.at("/metadata/name").asString("")).toList();
  }

  /** Returns the options that tell {@code helm template} what {@code helm install} would ask. */
  List<String> optionsOfHelm() {
    String resources = kubectl.run("api-resources", "--no-headers").output();
    Stream<String> kinds =
        RESOURCE.matcher(resources).results().map(each -> each.group(1) + "/" + each.group(2));
    List<String> all = Stream.concat(kubectl.run("api-versions").output().lines(), kinds).toList();
    return List.of("--kube-version=" + version, "--api-versions=" + String.join(",", all));
  }

  /** Reads a Secret, given as {@code NAMESPACE/NAME}, as a new object. */
  Manifest secret(String place) {
    if (!place.matches("[a-z0-9-]+/[a-z0-9.-]+")) {
      throw new ClusterException("--share: expected secret/NAMESPACE/NAME, found secret/" + place);
    }
    String path = "/api/v1/namespaces/" + place.replace("/", "/secrets/");
    ObjectNode json =
        (ObjectNode)
            Tool.json(kubectl.run("get", "--raw", path).orThrow("read the Secret " + place));
    json.withObjectProperty("metadata").retain("name");
    return new Manifest(json);
  }

  /**
   * Returns whether a namespace may have a Service, or without a name whether it exists. Only the
   * end of the name counts, since an option can stand before it, as in -hpostgres.
   */
  synchronized boolean mayExist(Optional<String> name, String namespace) {
    return namespaces.contains(namespace)
        && name.flatMap(text ->
                services
                    .computeIfAbsent(namespace, this::servicesIn)
                    .map(all -> all.stream().anyMatch(text::endsWith)))
            .orElse(true);
  }

  private Optional<List<String>> servicesIn(String namespace) {
    return kubectl
        .read("/api/v1/namespaces/" + namespace + "/services")
        .map(list -> names(list.path("items").valueStream()));
  }
}
