package dev.ordeal.harness.environment.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.harness.environment.egress.SharedHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps a copy within its namespace. It refuses what could reach further, and leaves out what would
 * publish the copy or work against a fault.
 *
 * @param shared the namespaces and external Services that the user lets the stack use
 */
record Isolation(List<Manifest> all, String namespace, List<String> shared) {
  /** The kinds that stay within a namespace, by their API groups. */
  private static final Map<String, List<String>> KINDS =
      Map.of(
          "",
          List.of(
              "Pod",
              "Service",
              "ConfigMap",
              "Secret",
              "PersistentVolumeClaim",
              "ServiceAccount",
              "LimitRange",
              "ResourceQuota"),
          "apps",
          List.of("Deployment", "StatefulSet"),
          "batch",
          List.of("Job", "CronJob"),
          "policy",
          List.of("PodDisruptionBudget"),
          "networking.k8s.io",
          List.of("NetworkPolicy"),
          "rbac.authorization.k8s.io",
          List.of("Role", "RoleBinding"));

  /** These would take the real stack's host names, raise its alerts, or undo a fault. */
  private static final List<String> LEFT_OUT =
      List.of(
          "Ingress",
          "Route",
          "HTTPRoute",
          "GRPCRoute",
          "Gateway",
          "ServiceMonitor",
          "PodMonitor",
          "PrometheusRule",
          "HorizontalPodAutoscaler");

  private static final List<String> OWN_VOLUMES =
      List.of(
          "name",
          "configMap",
          "secret",
          "emptyDir",
          "projected",
          "downwardAPI",
          "image",
          "ephemeral",
          "persistentVolumeClaim");

  /** Those that the Pod Security level {@code baseline} allows. */
  private static final Pattern HARMLESS_CAPABILITY =
      Pattern.compile(
          "(CAP_)?(AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE|SETFCAP|SETGID|SETPCAP|SETUID|SYS_CHROOT)");

  private static final Pattern SERVICE_ADDRESS =
      Pattern.compile(
          "(?<![a-z0-9-])(?!kubernetes\\.default\\.|kube-dns\\.)[a-z0-9-]++\\.([a-z0-9-]++)\\.svc\\b");

  /**
   * The last two labels of a name, which the cluster may resolve as a Service and its namespace.
   */
  private static final Pattern SHORT_ADDRESS =
      Pattern.compile(
          "(?<![a-z0-9-])(?!kubernetes\\.default\\b|kube-dns\\.)([a-z0-9-]++)\\.([a-z0-9-]++)(?!_|\\.[a-z0-9])");

  private static final List<String> PUBLISHING_FIELDS =
      List.of(
          "type",
          "externalIPs",
          "externalTrafficPolicy",
          "healthCheckNodePort",
          "allocateLoadBalancerNodePorts",
          "loadBalancerIP",
          "loadBalancerClass",
          "loadBalancerSourceRanges");

  private Stream<Manifest> kept() {
    return all.stream()
        .filter(each -> each.phase() != Manifest.Phase.NEVER && !LEFT_OUT.contains(each.kind()));
  }

  /** Returns itself, or throws if any object could reach beyond the namespace. */
  Isolation checked() {
    List<String> refusals = kept().flatMap(this::refusals).toList();
    if (!refusals.isEmpty()) {
      throw new ClusterException(
          refusals.get(0)
              + (refusals.size() == 1 ? "" : " (and " + (refusals.size() - 1) + " more)"));
    }
    return this;
  }

  /** Returns the objects of a copy. */
  List<Manifest> objects() {
    return kept().map(this::isolated).toList();
  }

  /** Says how a copy differs from the manifests. */
  List<String> changes() {
    List<String> notes = new ArrayList<>();
    note(notes, each -> LEFT_OUT.contains(each.kind()), "the copies leave out %s");
    note(
        notes,
        each -> each.is("CronJob") && each.phase() != Manifest.Phase.NEVER,
        "the copies suspend the schedule of %s");
    note(notes, Isolation::isPublished, "the copies do not publish %s outside the cluster");
    note(
        notes,
        each -> each.podSpec().has("priorityClassName"),
        "the pods of %s get no priority, so that they displace no others");
    note(
        notes,
        each -> each.phase() == Manifest.Phase.NEVER,
        "only the hooks of an installation run, so %s does not");
    return notes;
  }

  private void note(List<String> notes, Predicate<Manifest> which, String words) {
    List<String> ids = all.stream().filter(which).map(Manifest::id).toList();
    if (!ids.isEmpty()) {
      notes.add(words.formatted(String.join(", ", ids)));
    }
  }

  private static boolean isPublished(Manifest manifest) {
    JsonNode spec = manifest.json().path("spec");
    return manifest.is("Service")
        && (List.of("NodePort", "LoadBalancer").contains(spec.path("type").asText())
            || spec.has("externalIPs"));
  }

  private Manifest isolated(Manifest manifest) {
    Manifest own = new Manifest(manifest.json().deepCopy());
    ObjectNode metadata = own.json().withObjectProperty("metadata");
    metadata.put("name", manifest.name().replaceFirst("-$", "")).remove("generateName");
    if (own.is("Service")) {
      metadata.remove("annotations"); // Controllers read host names for public DNS there.
    }
    if (isPublished(own)) {
      own.json().withObjectProperty("spec").remove(PUBLISHING_FIELDS);
      own.json().at("/spec/ports").forEach(port -> ((ObjectNode) port).remove("nodePort"));
    }
    if (own.is("CronJob")) {
      own.json().withObjectProperty("spec").put("suspend", true);
    }
    if (own.podSpec() instanceof ObjectNode spec) {
      spec.remove(List.of("priorityClassName", "priority"));
    }
    all.stream()
        .filter(each -> each.is("HorizontalPodAutoscaler"))
        .map(each -> each.json().path("spec"))
        .filter(
            spec ->
                own.id()
                    .equals(
                        spec.at("/scaleTargetRef/kind").asText()
                            + " "
                            + spec.at("/scaleTargetRef/name").asText()))
        .forEach(
            spec ->
                own.json()
                    .withObjectProperty("spec")
                    .put("replicas", spec.path("minReplicas").asInt(1)));
    return own;
  }

  private Stream<String> refusals(Manifest manifest) {
    String group = manifest.json().path("apiVersion").asText().replaceFirst("/?[^/]*$", "");
    if (!KINDS.getOrDefault(group, List.of()).contains(manifest.kind())) {
      return Stream.of(
          "%s is cluster-wide, or may act outside of its namespace: leave it out of the manifests that Ordeal gets"
              .formatted(manifest.id()));
    }
    return Stream.of(ofNamespaces(manifest), ofVolumes(manifest), ofNode(manifest))
        .flatMap(some -> some);
  }

  private Stream<String> ofNamespaces(Manifest manifest) {
    Stream.Builder<String> found = Stream.builder();
    String named = manifest.json().at("/metadata/namespace").asText("");
    if (!named.isEmpty() && !named.equals(namespace)) {
      found.add(
          "%s names the namespace %s: remove metadata.namespace, since each copy gets a new one"
              .formatted(manifest.id(), named));
    }
    if (manifest.is("Service")
        && manifest.json().path("spec").has("externalName")
        && !shared.contains(manifest.name())) {
      found.add(
          "%s leads to a server outside of the copy, which would get its writes: allow that with --share %s"
              .formatted(manifest.id(), manifest.name()));
    }
    SERVICE_ADDRESS
        .matcher(manifest.json() + " " + ManifestFiles.secretValues(manifest).values())
        .results()
        .map(address -> address.group(1))
        .filter(other -> !other.equals(namespace) && !shared.contains(other))
        .distinct()
        .forEach(other -> found.add(addressIn(other, "an address", manifest)));
    return found.build();
  }

  private static String addressIn(String other, String address, Manifest manifest) {
    return "%s has %s in the namespace %s, which would get the copy's writes: use the Service's short name, or allow that with --share %3$s"
        .formatted(manifest.id(), address, other);
  }

  /**
   * Says so if an address such as {@code postgres.prod} leads to another namespace. Only the
   * cluster can tell that from the name of a file or a setting.
   *
   * @param mayExist tests a Service and its namespace
   */
  Optional<String> shortAddress(BiPredicate<String, String> mayExist) {
    return kept()
        .flatMap(
            manifest ->
                Stream.concat(
                        texts(manifest.json()),
                        ManifestFiles.secretValues(manifest).values().stream())
                    .flatMap(text -> SHORT_ADDRESS.matcher(text.toLowerCase(Locale.ROOT)).results())
                    .filter(
                        name ->
                            !shared.contains(name.group(2))
                                && !new SharedHosts(shared).mentions(name.group()))
                    .filter(name -> mayExist.test(name.group(1), name.group(2)))
                    .map(name -> addressIn(name.group(2), "the address " + name.group(), manifest)))
        .findFirst();
  }

  private static Stream<String> texts(JsonNode json) {
    return json.isTextual()
        ? Stream.of(json.asText())
        : json.valueStream().flatMap(Isolation::texts);
  }

  private Stream<String> ofVolumes(Manifest manifest) {
    Stream.Builder<String> found = Stream.builder();
    List<JsonNode> claims = new ArrayList<>();
    manifest.json().at("/spec/volumeClaimTemplates").forEach(claims::add);
    if (manifest.is("PersistentVolumeClaim")) {
      claims.add(manifest.json());
    }
    for (JsonNode volume : manifest.podSpec().path("volumes")) {
      String field = manifest.podField("volumes[" + volume.path("name").asText() + "]");
      claims.add(volume.at("/ephemeral/volumeClaimTemplate"));
      volume.properties().stream()
          .filter(each -> !OWN_VOLUMES.contains(each.getKey()) && !each.getValue().isNull())
          .forEach(
              each ->
                  found.add(
                      "%s is a volume of the type %s, which exists outside of the copy: use a claim or an emptyDir"
                          .formatted(field, each.getKey())));
      String claim = volume.at("/persistentVolumeClaim/claimName").asText();
      if (!claim.isEmpty()
          && all.stream().noneMatch(each -> each.id().equals("PersistentVolumeClaim " + claim))) {
        found.add(
            "%s uses the existing claim %s: add a new claim to the manifests"
                .formatted(field, claim));
      }
    }
    for (JsonNode claim : claims) {
      JsonNode spec = claim.path("spec");
      Stream.of("volumeName", "selector", "dataSource", "dataSourceRef", "storageClassName")
          .filter(spec::hasNonNull)
          // A claim without a class binds whichever existing volume fits.
          .filter(
              key -> key.equals("storageClassName") == spec.get(key).equals(TextNode.valueOf("")))
          .forEach(
              key ->
                  found.add(
                      "%s claims an existing volume: remove %s, so that each copy gets a new one"
                          .formatted(manifest.id(), key)));
    }
    return found.build();
  }

  private static Stream<String> ofNode(Manifest manifest) {
    Stream.Builder<String> fields = Stream.builder();
    Stream.of("hostNetwork", "hostPID", "hostIPC")
        .filter(key -> manifest.podSpec().path(key).asBoolean())
        .forEach(fields);
    for (JsonNode container : manifest.allContainers().toList()) {
      String prefix = "containers[" + container.path("name").asText() + "].";
      if (container.at("/securityContext/privileged").asBoolean()) {
        fields.add(prefix + "securityContext.privileged");
      }
      if (container
          .path("ports")
          .valueStream()
          .anyMatch(port -> port.path("hostPort").asInt() != 0)) {
        fields.add(prefix + "ports.hostPort");
      }
      container
          .at("/securityContext/capabilities/add")
          .valueStream()
          .map(JsonNode::asText)
          .filter(HARMLESS_CAPABILITY.asMatchPredicate().negate())
          .forEach(name -> fields.add(prefix + "securityContext.capabilities.add[" + name + "]"));
    }
    return fields
        .build()
        .map(field -> manifest.podField(field) + " gives access to the node: remove it");
  }
}
