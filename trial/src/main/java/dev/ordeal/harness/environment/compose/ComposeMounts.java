package dev.ordeal.harness.environment.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.harness.environment.container.Volumes;
import dev.ordeal.simulator.linux.Mount;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads what a service mounts: volumes, the user's files, tmpfs, configs and secrets. */
record ComposeMounts(JsonNode config) {
  private static final Pattern OF_MACHINE =
      Pattern.compile("/|/(proc|sys|dev|var/lib/docker)(/.*)?|.*/docker\\.sock");

  /** What a container has at a path. */
  sealed interface Source {}

  record Named(String volume, boolean readOnly) implements Source {}

  record Bound(Path file, boolean readOnly) implements Source {}

  record InMemory() implements Source {}

  /** A config or a secret whose content is in the Compose file, or in a variable. */
  record Text(String content) implements Source {}

  /**
   * Returns the mounts of a container by their paths.
   *
   * @param imageVolumes gives the paths that the image of a service declares as volumes
   */
  Map<String, Source> of(Replica replica, Function<String, List<String>> imageVolumes) {
    ComposeService service = replica.service();
    Map<String, Source> mounts = new TreeMap<>();
    imageVolumes
        .apply(service.name())
        .forEach(path -> mounts.put(normal(path), anonymous(replica, path)));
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
                  mounts.put(path, new Named(named.volume, named.readOnly || readOnly));
                } else if (source instanceof Bound bound) {
                  mounts.put(path, new Bound(bound.file, bound.readOnly || readOnly));
                }
              });
    }
    for (JsonNode entry : service.keys().path("volumes")) {
      JsonNode volume = entry.isTextual() ? longForm(entry.asText()) : entry;
      mounts.put(normal(volume.path("target").asText()), source(replica, volume));
    }
    ComposeValues.texts(service.keys().path("tmpfs"))
        .forEach(entry -> mounts.put(normal(entry.split(":", 2)[0]), new InMemory()));
    mounts.putAll(files(service, "configs", "/"));
    mounts.putAll(files(service, "secrets", "/run/secrets"));
    return mounts;
  }

  /** Returns the mount of a source; empty for a text, which is written as a file. */
  static Optional<Mount> mount(String path, Source source, Volumes volumes) {
    if (source instanceof Named named) {
      return Optional.of(new Mount.OfVolume(path, volumes.named(named.volume), named.readOnly));
    }
    if (source instanceof Bound bound) {
      return Optional.of(new Mount.OfVolume(path, volumes.copyOf(bound.file), bound.readOnly));
    }
    return source instanceof InMemory ? Optional.of(new Mount.Tmpfs(path)) : Optional.empty();
  }

  /** Returns whether a mount is a folder in which data outlives its container. */
  static boolean keepsData(Source source) {
    return (source instanceof Named named && !named.readOnly)
        || (source instanceof Bound bound && !bound.readOnly && !Files.isRegularFile(bound.file));
  }

  private static String normal(String path) {
    return Path.of("/").resolve(path).normalize().toString();
  }

  private static Named anonymous(Replica replica, String path) {
    return new Named(replica.name() + normal(path).replace('/', '+'), false);
  }

  private static JsonNode longForm(String entry) {
    String[] parts = entry.split(":", -1);
    ObjectNode volume = JsonNodeFactory.instance.objectNode();
    return parts.length == 1 || parts[1].matches("r[ow]")
        ? volume.put("target", parts[0])
        : volume
            .put("type", parts[0].startsWith("/") ? "bind" : "volume")
            .put("source", parts[0])
            .put("target", parts[1])
            .put("read_only", parts.length > 2 && List.of(parts[2].split(",", -1)).contains("ro"));
  }

  private Source source(Replica replica, JsonNode volume) {
    ComposeService service = replica.service();
    String type = volume.path("type").asText("volume");
    String source = volume.path("source").asText("");
    boolean readOnly = volume.path("read_only").asBoolean();
    if (volume.path("volume").hasNonNull("subpath")) {
      throw new NotSimulatedException(service.name(), "a volume with 'subpath'");
    }
    return switch (type) {
      case "tmpfs" -> new InMemory();
      case "bind" -> bound(service, source, readOnly);
      case "volume" ->
          source.isEmpty()
              ? anonymous(replica, volume.path("target").asText())
              : named(service, source, readOnly);
      default ->
          throw new NotSimulatedException(service.name(), "a volume of 'type: " + type + "'");
    };
  }

  private Source named(ComposeService service, String name, boolean readOnly) {
    JsonNode definition = definition(service, "volumes", name);
    JsonNode options = definition.path("driver_opts");
    if (!definition.path("driver").asText("local").equals("local")) {
      throw new NotSimulatedException(service.name(), "the volume " + name + " with a 'driver'");
    }
    if (options.path("o").asText().matches("(.*,)?r?bind(,.*)?")) {
      return bound(service, options.path("device").asText(), readOnly);
    }
    if (options.has("device")) {
      throw new NotSimulatedException(service.name(), "the volume " + name + " on a 'device'");
    }
    return new Named(definition.path("name").asText("ordeal_" + name), readOnly);
  }

  private JsonNode definition(ComposeService service, String section, String name) {
    JsonNode definition = config.path(section).path(name);
    if (definition.path("external").asBoolean() || definition.path("external").isObject()) {
      throw new NotSimulatedException(
          service.name(), "'%s: %s', which is 'external'".formatted(section, name));
    }
    return definition;
  }

  private static Source bound(ComposeService service, String source, boolean readOnly) {
    Path file = Path.of(source).normalize();
    if (OF_MACHINE.matcher(file.toString()).matches()
        || (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file))) {
      throw new NotSimulatedException(service.name(), "a mount of this machine's " + source);
    }
    return new Bound(file, readOnly);
  }

  private Map<String, Source> files(ComposeService service, String section, String folder) {
    Map<String, Source> files = new TreeMap<>();
    for (JsonNode entry : service.keys().path(section)) {
      String name = entry.path("source").asText(entry.asText());
      JsonNode definition = definition(service, section, name);
      Optional<Source> file =
          ComposeValues.text(definition.path("file"))
              .filter(path -> Files.exists(Path.of(path)))
              .map(path -> bound(service, path, true));
      Optional<String> content =
          ComposeValues.text(definition.path("content"))
              .or(() -> ComposeValues.text(definition.path("environment")).map(System::getenv));
      files.put(
          Path.of(folder).resolve(entry.path("target").asText(name)).toString(),
          file.or(() -> content.map(Text::new))
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "service %s uses '%s: %s', whose file or exported variable is missing"
                              .formatted(service.name(), section, name))));
    }
    return files;
  }
}
