package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.targetapi.yaml.Value;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The output of {@code compose config}, in which includes, variables and relative paths are
 * resolved. It is kept as a tree, so that the keys which Ordeal does not change reach Compose as
 * they are.
 */
record ComposeConfig(ObjectNode root) {
  /** Compose 1 writes YAML 1.1, where {@code 1e3} and {@code 089} are texts without quotes. */
  private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?");

  /** Keeps only the active services. */
  static ComposeConfig of(Value config, Collection<String> active) {
    ComposeConfig read = new ComposeConfig((ObjectNode) json(config));
    read.root.withObjectProperty("services").retain(active);
    read.services().values().forEach(service -> service.remove("profiles"));
    read.services().values().forEach(ComposeConfig::learnSecrets);
    return read;
  }

  /** Compose prints each dollar sign twice, but a container's output has it once. */
  private static void learnSecrets(ObjectNode service) {
    for (String key : List.of("environment", "entrypoint", "command")) {
      Secrets.learn(
          texts(service.path(key)).stream().map(each -> each.replace("$$", "$")).toList());
    }
  }

  ComposeConfig copy() {
    return new ComposeConfig(root.deepCopy());
  }

  /** Returns a copy in which no service waits for these, which are not active. */
  ComposeConfig without(List<String> leftOut) throws EnvironmentException {
    ComposeConfig rest = copy();
    for (Map.Entry<String, ObjectNode> service : rest.services().entrySet()) {
      for (String key : List.of("depends_on", "links")) {
        if (service.getValue().get(key) instanceof ObjectNode mapping) {
          mapping.remove(leftOut);
        } else if (service.getValue().get(key) instanceof ArrayNode list) {
          list.removeIf(link -> leftOut.contains(serviceIn(link.asString(""))));
        }
      }
      for (String key : List.of("volumes_from", "network_mode", "pid", "ipc")) {
        for (String other : texts(service.getValue().path(key))) {
          if (leftOut.contains(serviceIn(other))
              && (key.equals("volumes_from") || other.startsWith("service:"))) {
            throw EnvironmentException.refusal(
                "service %s needs %s for '%s': leave out both or neither"
                    .formatted(service.getKey(), serviceIn(other), key));
          }
        }
      }
    }
    return rest;
  }

  /** Returns these services and those that they depend on, directly or not. */
  Set<String> neededBy(List<String> services) {
    Set<String> needed = new TreeSet<>();
    Deque<String> open = new ArrayDeque<>(services);
    while (!open.isEmpty()) {
      String name = open.remove();
      if (needed.add(name)) {
        new ComposeService(name, root.path("services").path(name))
            .dependencies()
            .forEach(other -> open.add(other.service()));
      }
    }
    return needed;
  }

  private static String serviceIn(String reference) {
    return reference.replaceAll("^service:|:.*", "");
  }

  private static JsonNode json(Value value) {
    JsonNodeFactory nodes = JsonNodeFactory.instance;
    if (value.isMapping()) {
      ObjectNode object = nodes.objectNode();
      value.entries().forEach((key, each) -> object.set(key, json(each)));
      return object;
    }
    if (value.isList()) {
      ArrayNode array = nodes.arrayNode();
      if (!value.isEmptyList()) {
        value.list().forEach(each -> array.add(json(each)));
      }
      return array;
    }
    Object plain = value.plain();
    if (plain instanceof Boolean flag) {
      return nodes.booleanNode(flag);
    }
    if (plain instanceof BigDecimal && NUMBER.matcher(value.scalar()).matches()) {
      return nodes.numberNode(new BigDecimal(value.scalar()));
    }
    return plain == null ? nodes.nullNode() : nodes.stringNode(value.scalar());
  }

  Map<String, ObjectNode> services() {
    return section(root, "services");
  }

  /** Returns the names that the file gives to its volumes, or else their keys. */
  Set<String> volumeNames(String project) {
    Set<String> names = new TreeSet<>();
    section(root, "volumes").forEach((key, volume) -> names.add(name(key, volume, project)));
    return names;
  }

  /** Returns the entries below a key, ready to be changed. */
  static Map<String, ObjectNode> section(ObjectNode parent, String key) {
    Map<String, ObjectNode> entries = new TreeMap<>();
    if (parent.get(key) instanceof ObjectNode section) {
      section.propertyNames().forEach(name -> entries.put(name, section.withObjectProperty(name)));
    }
    return entries;
  }

  /** Returns the elements of a list, the entries of a mapping as {@code key=value}, or a text. */
  static List<String> texts(JsonNode node) {
    if (node.isObject()) {
      return node.propertyStream()
          .map(each -> each.getKey() + "=" + each.getValue().asString(""))
          .toList();
    }
    return node.isString()
        ? List.of(node.asString(""))
        : node.valueStream().map(each -> each.asString("")).toList();
  }

  /** Returns whether Compose expects a network or volume to exist already. */
  static boolean isExternal(JsonNode definition) {
    return definition.path("external").asBoolean(false) || definition.path("external").isObject();
  }

  /** Makes a network or volume with a fixed name external, so that Compose never recreates it. */
  static void keep(ObjectNode definition, String project) {
    if (definition.has("name") && !definition.get("name").asString("").startsWith(project)) {
      definition.retain("name").put("external", true);
    }
  }

  /** Returns the name that the file gives to a network or volume, or else its key. */
  static String name(String key, JsonNode definition, String project) {
    String name =
        definition.path("external").path("name").asString(definition.path("name").asString(key));
    return name.equals(project + "_" + key) ? key : name;
  }
}
