package dev.ordeal.harness.environment.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.harness.environment.container.MountSource;
import dev.ordeal.harness.environment.container.MountSource.Bound;
import dev.ordeal.harness.environment.container.MountSource.InMemory;
import dev.ordeal.harness.environment.container.MountSource.Named;
import dev.ordeal.harness.environment.container.MountSource.Text;
import dev.ordeal.simulator.linux.Owner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads what a service mounts: volumes, the user's files, tmpfs, configs and secrets. */
record ComposeMounts(JsonNode config) {
  private static final int READ_ONLY = 0444;

  /**
   * Returns the mounts of a container by their paths.
   *
   * @param imageVolumes gives the paths that the image of a service declares as volumes
   */
  Map<String, MountSource> of(Replica replica, Function<String, List<String>> imageVolumes) {
    ComposeService service = replica.service();
    Map<String, MountSource> mounts = new TreeMap<>();
    imageVolumes
        .apply(service.name())
        .forEach(
            path ->
                mounts.put(
                    MountSource.normal(path), MountSource.anonymous(replica.name(), path, false)));
    for (String from : ComposeValues.texts(service.keys().path("volumes_from"))) {
      if (from.startsWith("container:")) {
        throw new NotSimulatedException(service.name(), "'volumes_from: " + from + "'");
      }
      String other = from.replaceAll("^service:|:.*", "");
      boolean readOnly = from.endsWith(":ro");
      of(
              new Replica(new ComposeService(other, config.path("services").path(other)), 1),
              imageVolumes)
          .forEach(
              (path, source) -> {
                if (source instanceof Named named) {
                  mounts.put(path, new Named(named.volume(), named.readOnly() || readOnly));
                } else if (source instanceof Bound bound) {
                  mounts.put(path, new Bound(bound.file(), bound.readOnly() || readOnly));
                } else if (source instanceof MountSource.EngineSocket) {
                  mounts.put(path, source);
                }
              });
    }
    for (JsonNode volume : volumes(service.keys())) {
      mounts.put(MountSource.normal(volume.path("target").asText()), source(replica, volume));
    }
    ComposeValues.texts(service.keys().path("tmpfs"))
        .forEach(
            entry ->
                mounts.put(
                    MountSource.normal(entry.split(":", 2)[0]),
                    new InMemory(entry.replaceFirst("[^:]*:?", ""))));
    mounts.putAll(files(service, "configs", "/"));
    mounts.putAll(files(service, "secrets", "/run/secrets"));
    return mounts;
  }

  /** Returns whether a mount is a folder in which data outlives its container. */
  static boolean keepsData(MountSource source) {
    return (source instanceof Named named && !named.readOnly())
        || (source instanceof Bound bound
            && !bound.readOnly()
            && !Files.isRegularFile(bound.file()));
  }

  /** Returns the entries of a service's {@code volumes}, in their long form. */
  static List<JsonNode> volumes(JsonNode service) {
    return service
        .path("volumes")
        .valueStream()
        .map(entry -> entry.isTextual() ? longForm(entry.asText()) : entry)
        .toList();
  }

  private static JsonNode longForm(String entry) {
    String[] parts = entry.split(":", -1);
    ObjectNode volume = JsonNodeFactory.instance.objectNode();
    if (parts.length == 1 || parts[1].matches("r[ow]")) {
      return volume.put("target", parts[0]);
    }
    List<String> options = parts.length > 2 ? List.of(parts[2].split(",", -1)) : List.of();
    volume.putObject("volume").put("nocopy", options.contains("nocopy"));
    return volume
        .put("type", parts[0].startsWith("/") ? "bind" : "volume")
        .put("source", parts[0])
        .put("target", parts[1])
        .put("read_only", options.contains("ro"));
  }

  private MountSource source(Replica replica, JsonNode volume) {
    ComposeService service = replica.service();
    String type = volume.path("type").asText("volume");
    String source = volume.path("source").asText("");
    String target = volume.path("target").asText();
    boolean readOnly = volume.path("read_only").asBoolean();
    return switch (type) {
      case "tmpfs" ->
          new InMemory(
              (readOnly ? "ro" : "rw")
                  + ComposeValues.mode(volume.at("/tmpfs/mode"))
                      .map(",mode=%o"::formatted)
                      .orElse(""));
      case "bind" -> bound(service, source, target, readOnly);
      case "volume" ->
          source.isEmpty()
              ? MountSource.anonymous(replica.name(), target, readOnly)
              : named(service, source, target, readOnly);
      default ->
          throw new NotSimulatedException(service.name(), "a volume of 'type: " + type + "'");
    };
  }

  private MountSource named(ComposeService service, String name, String target, boolean readOnly) {
    JsonNode definition = config.path("volumes").path(name);
    JsonNode options = definition.path("driver_opts");
    if (options.path("o").asText().matches("(.*,)?r?bind(,.*)?")) {
      return bound(service, options.path("device").asText(), target, readOnly);
    }
    if (options.path("type").asText().equals("tmpfs")) {
      if (containersWith(name) > 1) {
        throw new NotSimulatedException(
            service.name(), "the tmpfs volume " + name + ", which is shared");
      }
      return new InMemory((readOnly ? "ro" : "rw") + ",mode=1777," + options.path("o").asText());
    }
    if (options.has("device")) {
      throw new NotSimulatedException(service.name(), "the volume " + name + " on a 'device'");
    }
    return new Named(definition.path("name").asText("ordeal_" + name), readOnly);
  }

  private int containersWith(String volume) {
    return config
        .path("services")
        .propertyStream()
        .filter(
            service ->
                volumes(service.getValue()).stream()
                    .anyMatch(each -> each.path("source").asText().equals(volume)))
        .mapToInt(service -> new ComposeService(service.getKey(), service.getValue()).replicas())
        .sum();
  }

  private static MountSource bound(
      ComposeService service, String source, String target, boolean readOnly) {
    return MountSource.ofMachine(source, target, readOnly)
        .orElseThrow(
            () -> new NotSimulatedException(service.name(), "a mount of this machine's " + source));
  }

  private Map<String, MountSource> files(ComposeService service, String section, String folder) {
    Map<String, MountSource> files = new TreeMap<>();
    for (JsonNode entry : service.keys().path(section)) {
      String name = entry.path("source").asText(entry.asText());
      JsonNode definition = config.path(section).path(name);
      String target = Path.of(folder).resolve(entry.path("target").asText(name)).toString();
      int mode = ComposeValues.mode(entry.path("mode")).orElse(READ_ONLY);
      Owner owner = new Owner(entry.path("uid").asInt(), entry.path("gid").asInt());
      Optional<MountSource> file =
          ComposeValues.text(definition.path("file"))
              .filter(path -> Files.exists(Path.of(path)))
              .map(path -> bound(service, path, target, true));
      Optional<String> content = ComposeValues.text(definition.path("content"));
      files.put(
          target,
          file.or(() -> content.map(text -> new Text(text, mode, owner)))
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "service %s uses '%s: %s', whose file or variable is missing"
                              .formatted(service.name(), section, name))));
    }
    return files;
  }
}
