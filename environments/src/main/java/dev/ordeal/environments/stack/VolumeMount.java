package dev.ordeal.environments.stack;

import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** An entry of a service's {@code volumes}, in its long form. */
public record VolumeMount(JsonNode keys, boolean relabels) {
  /** Reads either form. */
  public static VolumeMount of(JsonNode entry) {
    if (!entry.isString()) {
      return new VolumeMount(entry, entry.at("/bind/selinux").asString("").equals("Z"));
    }
    String[] parts = entry.asString("").split(":", -1);
    ObjectNode volume = JsonNodeFactory.instance.objectNode();
    if (parts.length == 1 || parts[1].matches("r[ow]")) {
      return new VolumeMount(volume.put("target", parts[0]), false);
    }
    List<String> options = parts.length > 2 ? List.of(parts[2].split(",", -1)) : List.of();
    volume.putObject("volume").put("nocopy", options.contains("nocopy"));

    return new VolumeMount(
        volume
            .put("type", parts[0].startsWith("/") ? "bind" : "volume")
            .put("source", parts[0])
            .put("target", parts[1])
            .put("read_only", options.contains("ro")),
        options.contains("Z"));
  }

  public String type() {
    return keys.path("type").asString("volume");
  }

  /** Returns the name of its volume; empty for an anonymous volume, and for other types. */
  public Optional<String> volume() {
    return source("volume");
  }

  /** Returns the path on this machine, if it is a bind mount. */
  public Optional<String> hostPath() {
    return source("bind");
  }

  private Optional<String> source(String type) {
    return type().equals(type)
        ? ComposeValues.text(keys.path("source")).filter(source -> !source.isEmpty())
        : Optional.empty();
  }

  public String target() {
    return keys.path("target").asString("");
  }

  public boolean isReadOnly() {
    return keys.path("read_only").asBoolean(false);
  }

  /**
   * The option {@code Z} counts as writing: it relabels the files, and locks other containers out.
   */
  public boolean changesFiles() {
    return !isReadOnly() || relabels;
  }

  public boolean isAnonymous() {
    return keys.path("type").asString("volume").equals("volume")
        && keys.path("source").asString("").isEmpty();
  }
}
