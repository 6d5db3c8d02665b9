package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.stack.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Gives a trial new volumes, and copies of the files and external volumes that it could change. */
final class MountIsolation {
  private static final int FILE_TYPE = 0xF000;
  private static final int PIPE = 0x1000;
  private static final int CHARACTER_DEVICE = 0x2000;
  private static final int BLOCK_DEVICE = 0x6000;
  private static final int SOCKET = 0xC000;

  /**
   * The devices that a copy may use without harm. Any other may be a modem or a disk, or a watchdog
   * that restarts the machine when its service is killed.
   */
  private static final Pattern HARMLESS_DEVICES =
      Pattern.compile(
          "/dev/(null|zero|full|u?random|kmsg|fuse|net/tun|kvm|kfd|dxg|dri(/.*)?|nvidia.*)");

  /**
   * A use of a path of this machine.
   *
   * @param name the path as the file has it
   * @param path the same without symbolic links
   * @param redirect puts another path in its place
   */
  private record Bind(String name, Path path, boolean writes, Consumer<String> redirect) {}

  /** A volume that starts as a copy of an existing one. */
  private record External(String name, ObjectNode definition) {}

  private final Sharing sharing;
  private final List<Bind> binds = new ArrayList<>();
  private final List<External> externals = new ArrayList<>();
  private final Set<String> usedVolumes = new TreeSet<>();

  /** Renames the volumes, and finds out what {@link #copy} must copy. */
  MountIsolation(ComposeConfig config, String project, Sharing sharing) {
    this.sharing = sharing;
    config
        .services()
        .forEach((name, service) -> {
          int refusals = sharing.refusals();
          if (service.get("volumes") instanceof ArrayNode mounts) {
            for (int i = 0; i < mounts.size(); i++) {
              mount("service " + name, mounts, i);
              sharing.mayLeaveOut(name, refusals);
            }
          }
          for (JsonNode device : service.path("devices")) {
            String source = device.path("source").asString(device.asString("").split(":", -1)[0]);
            // The engine also takes names, such as nvidia.com/gpu=all.
            if (Path.of(source).isAbsolute() && !isHarmlessDevice(Path.of(source))) {
              sharing.require(source, "service %s has the device %s".formatted(name, source));
            }
          }
          service.remove("volume_driver");
        });
    ObjectNode volumes = config.root().withObjectProperty("volumes").retain(usedVolumes);
    for (String key : usedVolumes) {
      ObjectNode definition = volumes.withObjectProperty(key);
      String name = ComposeConfig.name(key, definition, project);
      if (sharing.allows(name)) {
        ComposeConfig.keep(definition, project);
      } else {
        volume(name, definition);
      }
    }
  }

  private void mount(String user, ArrayNode mounts, int index) {
    JsonNode entry = mounts.get(index);
    VolumeMount mount = VolumeMount.of(entry);
    mount.volume().ifPresent(usedVolumes::add);
    if (mount.hostPath().isPresent()) {
      String source = mount.hostPath().get();
      bind(
          user,
          source,
          mount.changesFiles(),
          entry instanceof ObjectNode keys
              ? copy -> keys.put("source", copy)
              : copy -> mounts.set(index, copy + entry.asString("").substring(source.length())));
    }
  }

  private void volume(String name, ObjectNode definition) {
    JsonNode options = definition.path("driver_opts");
    if (ComposeConfig.isExternal(definition)) {
      externals.add(new External(name, definition));
    } else if (!definition.path("driver").asString("local").equals("local")) {
      sharing.require(
          name,
          "volume %s has the driver %s".formatted(name, definition.get("driver").asString("")));
    } else if (options.path("o").asString("").matches("(.*,)?r?bind(,.*)?")) {
      bind(
          "volume " + name,
          options.path("device").asString(""),
          true,
          copy -> ((ObjectNode) options).put("device", copy));
    } else if (options.has("device") && !options.path("type").asString("").equals("tmpfs")) {
      sharing.require(
          name, "volume %s is on %s".formatted(name, options.get("device").asString("")));
    }
    definition.retain("driver_opts");
  }

  private void bind(String user, String source, boolean writes, Consumer<String> redirect) {
    String name = source.replace("$$", "$");
    Path path = real(Path.of(name).toAbsolutePath().normalize());
    if (sharing.allows(name) || isHarmlessDevice(path)) {
      return;
    }
    boolean ofKernel =
        Stream.of("/dev", "/proc", "/sys").anyMatch(path::startsWith)
            && !path.startsWith("/dev/shm");
    // A socket takes requests even if it is mounted read-only.
    if (hasType(path, SOCKET)
        || hasType(path, PIPE)
        || hasType(path, BLOCK_DEVICE)
        || hasType(path, CHARACTER_DEVICE)
        || (writes && (ofKernel || path.getParent() == null))) {
      sharing.require(name, "%s mounts %s, which cannot be copied".formatted(user, name));
    } else if (!ofKernel) {
      // The engine would create a missing folder.
      binds.add(
          new Bind(name, path, writes || Files.notExists(path) || holdsSocket(path), redirect));
    }
  }

  private static boolean isHarmlessDevice(Path path) {
    return HARMLESS_DEVICES.matcher(path.normalize().toString()).matches();
  }

  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException missing) {
      return real(path.getParent()).resolve(path.getFileName());
    }
  }

  private static boolean hasType(Path path, int type) {
    try {
      return ((Integer) Files.getAttribute(path, "unix:mode") & FILE_TYPE) == type;
    } catch (IOException missing) {
      return false;
    }
  }

  private static boolean holdsSocket(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.anyMatch(file -> hasType(file, SOCKET));
    } catch (IOException noFolder) {
      return false;
    }
  }

  /**
   * Makes the copies and mounts them. Paths inside one another get one copy, so that services still
   * see each other's files.
   *
   * @param folder the project's folder; read-only paths around it, such as {@code /}, are not
   *     copied
   */
  void copy(DataCopies copies, Path folder) throws EnvironmentException {
    binds.sort(
        Comparator.comparingInt((Bind bind) -> bind.path.getNameCount())
            .thenComparing(bind -> !bind.writes));
    while (!binds.isEmpty()) {
      Bind outer = binds.get(0);
      List<Bind> inside = binds.stream().filter(each -> each.path.startsWith(outer.path)).toList();
      if (outer.writes
          || (outer.path.startsWith(real(folder)) && inside.stream().anyMatch(Bind::writes))) {
        Path copy = copies.ofPath(outer.name);
        inside.forEach(each ->
            each.redirect.accept(
                copy.resolve(outer.path.relativize(each.path)).toString().replace("$", "$$")));
        binds.removeAll(inside);
      } else {
        binds.remove(0);
      }
    }
    for (External volume : externals) {
      volume
          .definition
          .putObject("driver_opts")
          .put("type", "none")
          .put("o", "bind")
          .put("device", copies.ofVolume(volume.name).toString());
    }
  }
}
