package dev.ordeal.environments.simulated.container;

import dev.ordeal.simulator.linux.ImageFiles;
import dev.ordeal.simulator.linux.Mount;
import dev.ordeal.simulator.linux.Owner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a container has at a path in place of its image's files. */
public sealed interface MountSource {
  /** Returns the row of the table that says how it differs from Docker, if it does. */
  default Optional<ContainerSetting> difference() {
    return Optional.empty();
  }

  record Named(String volume, boolean readOnly) implements MountSource {}

  record Bound(Path file, boolean readOnly) implements MountSource {}

  /** A config or a secret whose content is in the Compose file, or in a variable. */
  record Text(String content, int mode, Owner owner) implements MountSource {}

  /** Stands for the socket of a container engine. The real one is never used. */
  record EngineSocket() implements MountSource {
    @Override
    public Optional<ContainerSetting> difference() {
      return Optional.of(ContainerSetting.ENGINE_SOCKET);
    }
  }

  /** Files of the machine's kernel, of which the container has its own at that path. */
  record OfKernel() implements MountSource {
    @Override
    public Optional<ContainerSetting> difference() {
      return Optional.of(ContainerSetting.KERNEL);
    }
  }

  /** A tmpfs, with the options of mount(8). */
  record InMemory(List<String> options) implements MountSource {
    private static final Pattern APPLIED =
        Pattern.compile("|rw|exec|mode=[0-7]{1,6}|[ug]id=\\d{1,9}");

    public InMemory(String options) {
      this(List.of(options.split(",", -1)));
    }

    @Override
    public Optional<ContainerSetting> difference() {
      return options.stream().allMatch(APPLIED.asMatchPredicate())
          ? Optional.empty()
          : Optional.of(ContainerSetting.TMPFS_OPTIONS);
    }

    /** Without a mode of its own, it gets that of the image's folder. */
    Mount.Tmpfs at(String path, ImageFiles image) {
      int usual =
          Optional.ofNullable(image.attributes().get(path))
              .map(ImageFiles.Attributes::mode)
              .orElse(Mount.Tmpfs.OPEN_TO_ALL);
      return new Mount.Tmpfs(
          path,
          number("mode=", 8).orElse(usual),
          new Owner(number("uid=", 10).orElse(0), number("gid=", 10).orElse(0)));
    }

    private Optional<Integer> number(String prefix, int radix) {
      return options.stream()
          .filter(APPLIED.asMatchPredicate())
          .filter(option -> option.startsWith(prefix))
          .reduce((earlier, later) -> later)
          .map(option -> Integer.parseInt(option.substring(prefix.length()), radix));
    }
  }

  /** Returns the source of a bind mount; empty if only the real machine can give it. */
  static Optional<MountSource> ofMachine(String source, String target, boolean readOnly) {
    Path file = Path.of(source).normalize();
    String path = file.toString();
    if (path.matches(".*/(docker|podman)(\\.raw)?\\.sock") || target.endsWith("/docker.sock")) {
      return Optional.of(new EngineSocket());
    }
    if (Stream.of("/dev/u?random", "/dev/shm", "/sys/fs/cgroup")
        .anyMatch(same -> path.matches(same) && normal(target).matches(same))) {
      return Optional.of(new OfKernel());
    }
    boolean isSpecial =
        Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
    return isSpecial || path.matches("/|/(proc|sys|dev|var/lib/docker)(/.*)?")
        ? Optional.empty()
        : Optional.of(new Bound(file, readOnly));
  }

  /** Returns the volume without a name that a container has at a path. */
  static Named anonymous(String container, String path, boolean readOnly) {
    return new Named(container + normal(path).replace('/', '+'), readOnly);
  }

  /** Returns a path of a container without dots or a last slash. */
  static String normal(String path) {
    return Path.of("/").resolve(path).normalize().toString();
  }
}
