package dev.ordeal.environments.compose;

import dev.ordeal.environments.simulated.container.MountSource;
import dev.ordeal.environments.simulated.container.MountSource.Bound;
import dev.ordeal.environments.simulated.container.MountSource.InMemory;
import dev.ordeal.environments.simulated.container.MountSource.Named;
import dev.ordeal.environments.simulated.container.MountSource.Text;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.ComposeValues;
import dev.ordeal.environments.stack.Replica;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.environments.stack.VolumeMount;
import dev.ordeal.simulator.linux.Owner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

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
        .forEach(path ->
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
          .forEach((path, source) -> {
            if (source instanceof Named named) {
              mounts.put(path, new Named(named.volume(), named.readOnly() || readOnly));
            } else if (source instanceof Bound bound) {
              mounts.put(path, new Bound(bound.file(), bound.readOnly() || readOnly));
            } else if (source instanceof MountSource.EngineSocket) {
              mounts.put(path, source);
            }
          });
    }
    for (VolumeMount volume : service.volumes()) {
      mounts.put(MountSource.normal(volume.target()), source(replica, volume));
    }
    ComposeValues.texts(service.keys().path("tmpfs"))
        .forEach(entry ->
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

  private MountSource source(Replica replica, VolumeMount volume) {
    ComposeService service = replica.service();
    String type = volume.type();
    String target = volume.target();
    boolean readOnly = volume.isReadOnly();
    return switch (type) {
      case "tmpfs" ->
          new InMemory(
              (readOnly ? "ro" : "rw")
                  + ComposeValues.mode(volume.keys().at("/tmpfs/mode"))
                      .map(",mode=%o"::formatted)
                      .orElse(""));
      case "bind" -> bound(service, volume.hostPath().orElse(""), target, readOnly);
      case "volume" ->
          volume
              .volume()
              .map(name -> named(service, name, target, readOnly))
              .orElseGet(() -> MountSource.anonymous(replica.name(), target, readOnly));
      default ->
          throw new NotSimulatedException(service.name(), "a volume of 'type: " + type + "'");
    };
  }

  private MountSource named(ComposeService service, String name, String target, boolean readOnly) {
    JsonNode definition = config.path("volumes").path(name);
    JsonNode options = definition.path("driver_opts");
    if (options.path("o").asString("").matches("(.*,)?r?bind(,.*)?")) {
      return bound(service, options.path("device").asString(""), target, readOnly);
    }
    if (options.path("type").asString("").equals("tmpfs")) {
      if (containersWith(name) > 1) {
        throw new NotSimulatedException(
            service.name(), "the tmpfs volume " + name + ", which is shared");
      }
      return new InMemory(
          (readOnly ? "ro" : "rw") + ",mode=1777," + options.path("o").asString(""));
    }
    if (options.has("device")) {
      throw new NotSimulatedException(service.name(), "the volume " + name + " on a 'device'");
    }
    return new Named(definition.path("name").asString("ordeal_" + name), readOnly);
  }

  private int containersWith(String volume) {
    return Stack.of(config).services().stream()
        .filter(service ->
            service.volumes().stream().anyMatch(each -> each.volume().equals(Optional.of(volume))))
        .mapToInt(ComposeService::replicas)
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
      String name = entry.path("source").asString(entry.asString(""));
      JsonNode definition = config.path(section).path(name);
      String target = Path.of(folder).resolve(entry.path("target").asString(name)).toString();
      int mode = ComposeValues.mode(entry.path("mode")).orElse(READ_ONLY);
      Owner owner = new Owner(entry.path("uid").asInt(0), entry.path("gid").asInt(0));
      Optional<MountSource> file =
          ComposeValues.text(definition.path("file"))
              .filter(path -> Files.exists(Path.of(path)))
              .map(path -> bound(service, path, target, true));
      Optional<String> content = ComposeValues.text(definition.path("content"));
      files.put(
          target,
          file.or(() -> content.map(text -> new Text(text, mode, owner)))
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "service %s uses '%s: %s', whose file or variable is missing"
                          .formatted(service.name(), section, name))));
    }
    return files;
  }
}
