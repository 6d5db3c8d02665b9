package dev.ordeal.environments.simulated.worker;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.targetapi.installed.SharedFiles;
import dev.ordeal.targetapi.installed.UserCache;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of this machine that a container has, each at its own path. */
record WorkerMounts(List<Path> readOnly, List<Path> writable) {
  /**
   * A mount of these would hide the container's own programs, or show it this machine's kernel and
   * sockets.
   */
  private static final Pattern NEVER_MOUNTED =
      Pattern.compile(
          "/|/(etc|run|var(/run)?|usr(/share)?)|(/usr)?/(s?bin|lib(64)?(/jvm|/[^/]+-linux-gnu)?)|/(proc|sys|dev)(/.*)?");

  private static final Path TMP = Path.of("/tmp");

  static Path cache() {
    return UserCache.folder("").toAbsolutePath().normalize();
  }

  /** Returns the project, the class path and the {@link SharedFiles}. */
  static WorkerMounts ofThisJvm() {
    List<Path> project = new ArrayList<>(ClassPath.ofThisProgram().files());
    Stream.of(SimulatorJvm.classPath().split(File.pathSeparator, -1))
        .map(Path::of)
        .forEach(project::add);
    project.add(Path.of(""));
    SharedFiles.willRead(project);
    SharedFiles.willRead(List.of(home().resolve(".testcontainers.properties")));
    SharedFiles.willRead(
        SharedFiles.namedIn(SimulatorJvm.inheritedOptions().stream()).stream()
            .filter(path -> path.startsWith(home()) && !isGeneral(path))
            .toList());
    return of(
        SharedFiles.read(),
        Stream.concat(Stream.of(cache()), apartFrom(project, SharedFiles.stores())).toList());
  }

  /**
   * Leaves out a store that holds the user's own files, as with {@code --store .}. Its runs are
   * mounted one by one.
   */
  static Stream<Path> apartFrom(List<Path> project, List<Path> stores) {
    List<Path> own = withTargets(project).toList();
    return stores.stream()
        .filter(store ->
            withTargets(List.of(store))
                .noneMatch(folder ->
                    isGeneral(folder) || own.stream().anyMatch(file -> file.startsWith(folder))));
  }

  static WorkerMounts of(List<Path> read, List<Path> written) {
    List<Path> writable = outermost(withTargets(written));
    return new WorkerMounts(
        outermost(
            withTargets(withTargets(read).map(WorkerMounts::widened).distinct().toList())
                .filter(path -> !isIn(writable, path))),
        writable);
  }

  /** Leaves out missing files, and adds the targets of links. */
  private static Stream<Path> withTargets(List<Path> paths) {
    return paths.stream()
        .map(path -> path.toAbsolutePath().normalize())
        // The engine resolves /etc/localtime itself; a Mac does not share its target.
        .flatMap(path -> path.startsWith("/etc") ? Stream.of(path) : hops(path))
        .filter(Files::exists);
  }

  /** Resolves the symbolic links of a path one at a time, and returns every stage. */
  private static Stream<Path> hops(Path path) {
    try {
      for (int count = 1; count <= path.getNameCount(); count++) {
        Path link = path.getRoot().resolve(path.subpath(0, count));
        if (Files.isSymbolicLink(link) && Files.exists(link)) {
          Path next =
              link.resolveSibling(Files.readSymbolicLink(link))
                  .resolve(link.relativize(path))
                  .normalize();
          return Stream.concat(Stream.of(path), hops(next));
        }
      }
      return Stream.of(path);
    } catch (IOException gone) {
      return Stream.empty();
    }
  }

  /**
   * Returns the project or the repository of jars around a file. Any other jar brings its folder,
   * for the class path in its manifest.
   */
  private static Path widened(Path file) {
    Path widest = file;
    for (Path folder = file.getParent();
        folder != null && !isGeneral(folder);
        folder = folder.getParent()) {
      if (Stream.of(".git", "pom.xml", "settings.gradle", "settings.gradle.kts")
              .map(folder::resolve)
              .anyMatch(Files::exists)
          || folder.endsWith(".m2/repository")
          || folder.endsWith(".gradle/caches")
          || (folder.equals(file.getParent()) && file.toString().endsWith(".jar"))) {
        widest = folder;
      }
    }
    return widest;
  }

  private static boolean isGeneral(Path folder) {
    return home().startsWith(folder) || folder.equals(TMP) || !canMount(folder);
  }

  private static Path home() {
    return Path.of(System.getProperty("user.home"));
  }

  private static boolean canMount(Path path) {
    return !NEVER_MOUNTED.matcher(path.toString()).matches()
        && (Files.isDirectory(path) || Files.isRegularFile(path));
  }

  private static List<Path> outermost(Stream<Path> paths) {
    List<Path> kept = new ArrayList<>();
    for (Path path : paths.filter(WorkerMounts::canMount).sorted().toList()) {
      if (!isIn(kept, path)) {
        kept.add(path);
      }
    }
    return kept;
  }

  private static boolean isIn(List<Path> mounts, Path path) {
    return mounts.stream().anyMatch(path::startsWith);
  }

  /**
   * Returns whether the container sees these files as they are here, and throws if no container
   * could.
   */
  boolean shows(List<Path> files) throws EnvironmentException {
    return has(Stream.concat(readOnly.stream(), writable.stream()).toList(), files);
  }

  boolean canWrite(Path folder) throws EnvironmentException {
    return has(writable, List.of(folder));
  }

  private static boolean has(List<Path> mounts, List<Path> files) throws EnvironmentException {
    List<Path> hidden = withTargets(files).filter(path -> !isIn(mounts, path)).toList();
    for (Path path : hidden) {
      if (!canMount(path)) {
        throw new EnvironmentException(
            "the simulation's container cannot mount "
                + path
                + ": use a copy in your project, or Linux with JDK 25");
      }
    }
    return hidden.isEmpty();
  }

  /**
   * Returns the options of {@code docker run}. A socket works even in a read-only mount, so the
   * engine's gets an empty folder on top.
   */
  List<String> options(Path engineSocket) {
    List<String> options = new ArrayList<>();
    readOnly.forEach(path -> options.add(bind(path) + ",readonly"));
    writable.forEach(path -> options.add(bind(path)));
    withTargets(List.of(engineSocket))
        .filter(socket -> isIn(readOnly, socket) || isIn(writable, socket))
        .distinct()
        .forEach(
            socket -> options.add("--mount=type=tmpfs," + field("target", socket.getParent())));
    if (!isIn(readOnly, TMP) && !isIn(writable, TMP)) {
      options.add("--tmpfs=/tmp:exec,mode=1777");
    }
    return options;
  }

  private static String bind(Path path) {
    return "--mount=type=bind," + field("source", path) + "," + field("target", path);
  }

  /** Docker reads a mount as a line of CSV. */
  private static String field(String key, Path path) {
    return '"' + key + "=" + path.toString().replace("\"", "\"\"") + '"';
  }
}
