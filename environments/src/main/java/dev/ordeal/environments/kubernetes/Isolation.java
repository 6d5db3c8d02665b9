package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.egress.SharedHosts;
import dev.ordeal.history.text.Json;
import dev.ordeal.workload.settings.Nearest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Keeps a copy within its namespace. It refuses what could reach further, and leaves out what would
 * publish the copy or work against a fault.
 *
 * @param shared the namespaces and external Services that the user lets the stack use
 * @param without what the user leaves out, as {@link ManifestFiles#leftOut}
 * @param mayExist asks the cluster, as {@link ClusterFacts#mayExist}
 */
record Isolation(
    List<Manifest> all,
    String namespace,
    List<String> shared,
    List<String> without,
    BiPredicate<Optional<String>, String> mayExist) {
  /** Why an object cannot be copied. The reason follows the object or its field. */
  private record Refusal(Manifest manifest, String subject, String reason) {}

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

  /** A Service and its namespace: before {@code .svc}, or as the last two labels of a name. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?<![a-z0-9-])(?!kubernetes\\.default\\b|kube-dns\\.)([a-z0-9-]++)\\.([a-z0-9-]++)(?:(?=(\\.svc)\\b(\\.clusterset)?)|(?!_|\\.[a-z0-9]))");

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

  private boolean isLeftOut(Manifest manifest) {
    return LEFT_OUT.contains(manifest.kind()) || without.stream().anyMatch(manifest::isNamed);
  }

  private List<Manifest> wanted() {
    return all.stream()
        .filter(each -> each.phase() != Manifest.Phase.NEVER && !isLeftOut(each))
        .toList();
  }

  private Optional<NamespaceMove> move() {
    List<String> named = NamespaceMove.named(wanted(), namespace);
    return named.size() == 1
        ? Optional.of(new NamespaceMove(named.get(0), namespace, wanted()))
        : Optional.empty();
  }

  private List<Manifest> kept() {
    Optional<NamespaceMove> move = move();
    return wanted().stream()
        .filter(each -> !each.is("Namespace"))
        .map(each -> move.map(own -> own.moved(each)).orElse(each))
        .toList();
  }

  /** Returns the labels of its Namespace, except those by which a policy knows the original. */
  ObjectNode labels() {
    ObjectNode labels = Json.JSON.createObjectNode();
    for (Manifest each : wanted()) {
      if (each.is("Namespace") && each.json().at("/metadata/labels") instanceof ObjectNode own) {
        labels
            .setAll(own)
            .properties()
            .removeIf(label -> label.getValue().asString("").equals(each.name()));
      }
    }
    return labels;
  }

  /** Returns itself, or throws if any object could reach beyond the namespace. */
  Isolation checked() {
    for (String word : without) {
      if (all.stream().noneMatch(each -> each.isNamed(word))) {
        Stream<String> known = all.stream().flatMap(each -> Stream.of(each.kind(), each.name()));
        throw new ClusterException(
            "without: " + Nearest.unknown("kind or name", word, known.distinct().toList()));
      }
    }
    List<String> named = NamespaceMove.named(wanted(), namespace);
    if (named.size() > 1) {
      throw new ClusterException(
          "the manifests name the namespaces %s, and a copy has only one: give the manifests of one, or leave the others' objects out with without:NAME"
              .formatted(String.join(", ", named)));
    }
    Predicate<String> isDoubtful =
        move()
            .filter(move -> !shared.contains(move.from()))
            .map(NamespaceMove::doubts)
            .orElse(any -> false);
    List<Refusal> refusals =
        kept().stream().flatMap(each -> refusals(each, isDoubtful)).distinct().toList();
    if (!refusals.isEmpty()) {
      throw new ClusterException(words(refusals));
    }
    return this;
  }

  /** Names each reason once with all its subjects, and then how to leave those objects out. */
  private static String words(List<Refusal> refusals) {
    Map<String, List<String>> subjects = new LinkedHashMap<>();
    Set<String> entries = new LinkedHashSet<>();
    for (Refusal each : refusals) {
      subjects.computeIfAbsent(each.reason, any -> new ArrayList<>()).add(each.subject);
      String kind = each.manifest.kind();
      boolean hasOthers = KINDS.values().stream().anyMatch(kinds -> kinds.contains(kind));
      entries.add(",without:" + kind + (hasOthers ? "/" + each.manifest.name() : ""));
    }
    List<String> reasons = new ArrayList<>();
    subjects.forEach((reason, some) ->
        reasons.add(
            some.remove(0)
                + " "
                + reason
                + (some.isEmpty() ? "" : " (also " + String.join(", ", some) + ")")));
    return "%s. To leave these objects out, end --kubernetes with %s"
        .formatted(String.join("; ", reasons), String.join("", entries));
  }

  /** Returns the objects of a copy. */
  List<Manifest> objects() {
    return kept().stream().map(this::isolated).toList();
  }

  /** Says how a copy differs from the manifests. */
  List<String> changes() {
    List<String> notes = new ArrayList<>();
    String moved = "each copy has its own namespace in place of %s, also in its addresses";
    move().ifPresent(move -> notes.add(moved.formatted(move.from())));
    note(notes, this::isLeftOut, "the copies leave out %s");
    note(
        notes,
        each -> each.is("CronJob") && each.phase() != Manifest.Phase.NEVER,
        "the copies suspend the schedule of %s");
    note(notes, this::opensWayOut, "Ordeal's own egress rules replace those of %s");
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

  boolean sharesAllHosts() {
    return shared.contains(SharedHosts.ALL);
  }

  /** Policies add up, so a rule of the user's would allow what {@link EgressRules} do not. */
  private boolean opensWayOut(Manifest manifest) {
    return manifest.is("NetworkPolicy")
        && !manifest.json().at("/spec/egress").isEmpty()
        && !sharesAllHosts();
  }

  private static boolean isPublished(Manifest manifest) {
    JsonNode spec = manifest.json().path("spec");
    return manifest.is("Service")
        && (List.of("NodePort", "LoadBalancer").contains(spec.path("type").asString(""))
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
    if (opensWayOut(own)) {
      own.json().withObjectProperty("spec").remove("egress");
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
        .filter(spec ->
            own.id()
                .equals(
                    spec.at("/scaleTargetRef/kind").asString("")
                        + " "
                        + spec.at("/scaleTargetRef/name").asString("")))
        .forEach(spec ->
            own.json()
                .withObjectProperty("spec")
                .put("replicas", spec.path("minReplicas").asInt(1)));
    return own;
  }

  private Stream<Refusal> refusals(Manifest manifest, Predicate<String> isDoubtful) {
    String group = manifest.json().path("apiVersion").asString("").replaceFirst("/?[^/]*$", "");
    if (!KINDS.getOrDefault(group, List.of()).contains(manifest.kind())) {
      return Stream.of(
          new Refusal(
              manifest, manifest.id(), "is cluster-wide, or may act outside of its namespace"));
    }
    return Stream.of(ofNamespaces(manifest, isDoubtful), ofVolumes(manifest), ofNode(manifest))
        .flatMap(some -> some);
  }

  private Stream<Refusal> ofNamespaces(Manifest manifest, Predicate<String> isDoubtful) {
    Stream.Builder<Refusal> found = Stream.builder();
    if (manifest.is("Service")
        && manifest.json().path("spec").has("externalName")
        && !shared.contains(manifest.name())) {
      String reason =
          "leads to a server outside of the copy, which would get its writes: allow that with --share ";
      found.add(new Refusal(manifest, manifest.id(), reason + manifest.name()));
    }
    String reason =
        "%s in the namespace %s, which would get the copy's writes: use the Service's short name, or allow that with --share %2$s";
    for (Manifest.Text text : manifest.texts()) {
      String field = manifest.id() + ": " + text.path();
      if (isDoubtful.test(text.value())) {
        found.add(
            new Refusal(
                manifest,
                field,
                reason.formatted("may have an address", move().orElseThrow().from())));
        continue;
      }
      ADDRESS
          .matcher(text.value().toLowerCase(Locale.ROOT))
          .results()
          .filter(this::leadsOutside)
          .map(name -> reason.formatted("has the address " + name.group(), name.group(2)))
          .forEach(words -> found.add(new Refusal(manifest, field, words)));
    }
    return found.build();
  }

  /**
   * Only the cluster can tell {@code postgres.prod} from the name of a file. A set of clusters may
   * have any namespace.
   */
  private boolean leadsOutside(MatchResult address) {
    String other = address.group(2);
    boolean isShort = address.group(3) == null;
    return !other.equals(namespace)
        && !shared.contains(other)
        && !(isShort && new SharedHosts(shared).mentions(address.group()))
        && (address.group(4) != null
            || mayExist.test(Optional.of(address.group(1)).filter(any -> isShort), other));
  }

  private Stream<Refusal> ofVolumes(Manifest manifest) {
    Stream.Builder<Refusal> found = Stream.builder();
    List<JsonNode> claims = new ArrayList<>();
    manifest.json().at("/spec/volumeClaimTemplates").forEach(claims::add);
    if (manifest.is("PersistentVolumeClaim")) {
      claims.add(manifest.json());
    }
    for (JsonNode volume : manifest.podSpec().path("volumes")) {
      String field = manifest.podField("volumes[" + volume.path("name").asString("") + "]");
      claims.add(volume.at("/ephemeral/volumeClaimTemplate"));
      volume.properties().stream()
          .filter(each -> !OWN_VOLUMES.contains(each.getKey()) && !each.getValue().isNull())
          .forEach(each ->
              found.add(
                  new Refusal(
                      manifest,
                      field,
                      "is a volume of the type %s, which exists outside of the copy: use a claim or an emptyDir"
                          .formatted(each.getKey()))));
      String claim = volume.at("/persistentVolumeClaim/claimName").asString("");
      if (!claim.isEmpty()
          && wanted().stream()
              .noneMatch(each -> each.id().equals("PersistentVolumeClaim " + claim))) {
        found.add(
            new Refusal(
                manifest,
                field,
                "uses the existing claim %s: add a new claim to the manifests".formatted(claim)));
      }
    }
    for (JsonNode claim : claims) {
      JsonNode spec = claim.path("spec");
      Stream.of("volumeName", "selector", "dataSource", "dataSourceRef", "storageClassName")
          .filter(spec::hasNonNull)
          // A claim without a class binds whichever existing volume fits.
          .filter(
              key -> key.equals("storageClassName") == spec.get(key).equals(StringNode.valueOf("")))
          .forEach(key ->
              found.add(
                  new Refusal(
                      manifest,
                      manifest.id(),
                      "claims an existing volume: remove %s, so that each copy gets a new one"
                          .formatted(key))));
    }
    return found.build();
  }

  private static Stream<Refusal> ofNode(Manifest manifest) {
    Stream.Builder<String> fields = Stream.builder();
    Stream.of("hostNetwork", "hostPID", "hostIPC")
        .filter(key -> manifest.podSpec().path(key).asBoolean(false))
        .forEach(fields);
    for (JsonNode container : manifest.allContainers().toList()) {
      String prefix = "containers[" + container.path("name").asString("") + "].";
      if (container.at("/securityContext/privileged").asBoolean(false)) {
        fields.add(prefix + "securityContext.privileged");
      }
      if (container
          .path("ports")
          .valueStream()
          .anyMatch(port -> port.path("hostPort").asInt(0) != 0)) {
        fields.add(prefix + "ports.hostPort");
      }
      container
          .at("/securityContext/capabilities/add")
          .valueStream()
          .map(node -> node.asString(""))
          .filter(HARMLESS_CAPABILITY.asMatchPredicate().negate())
          .forEach(name -> fields.add(prefix + "securityContext.capabilities.add[" + name + "]"));
    }
    return fields
        .build()
        .map(field ->
            new Refusal(manifest, manifest.podField(field), "gives access to the node: remove it"));
  }
}
