package dev.ordeal.search;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.ProbedClasses;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells the classes of a Java system from those of its libraries. */
final class SystemClasses {
  private SystemClasses() {}

  /**
   * Copies the classes of a package. Without one, they are those of the target's artifact and of
   * its other modules, or else those beside the main class.
   *
   * @throws IllegalArgumentException if there are none
   */
  static void copy(Target target, Optional<String> chosen, Path folder) throws IOException {
    List<ProbedClasses.JavaNode> nodes =
        SimEnvironment.runsJavaPrograms(target) ? ProbedClasses.nodesOf(target) : List.of();
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException(
          "--coverage needs nodes that are simulated as Java programs, and target "
              + target.name()
              + " has none");
    }
    String prefix = chosen.map(name -> name.replace('.', '/') + "/").orElse("");
    Set<String> copied = new HashSet<>();
    for (ProbedClasses.JavaNode node : nodes) {
      List<Path> modules =
          chosen.isPresent() ? node.classPath() : modules(target, node.classPath());
      for (Path entry : modules.isEmpty() ? node.classPath() : modules) {
        boolean isJar = Files.isRegularFile(entry) && entry.toString().endsWith(".jar");
        try (FileSystem jar = isJar ? FileSystems.newFileSystem(entry) : null) {
          Path root = isJar ? jar.getPath("/") : entry;
          if (modules.isEmpty()
              ? Files.exists(root.resolve(node.mainClass().replace('.', '/') + ".class"))
              : Files.isDirectory(root)) {
            copy(
                root,
                name -> name.startsWith(prefix) && copied.add(name),
                folder.resolve(ProbedClasses.nameOf(entry)));
          }
        }
      }
    }
    if (copied.isEmpty()) {
      throw new IllegalArgumentException(
          "--coverage found no class%s on the nodes' class path: name a package of the system, as in --coverage=org.example"
              .formatted(chosen.map(name -> " of " + name).orElse("")));
    }
  }

  /** Returns the jars with the group and version of the target's artifact. */
  private static List<Path> modules(Target target, List<Path> classPath) {
    return TargetAbilities.of(target).artifact().stream()
        .map(name -> "/" + name.split(":", 2)[0].replace('.', '/') + "/")
        .flatMap(group ->
            classPath.stream()
                .filter(jar ->
                    jar.toString().contains(group)
                        && jar.getParent().getFileName().toString().startsWith(target.version())))
        .toList();
  }

  private static void copy(Path root, Predicate<String> isWanted, Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.toList()) {
        String name = root.relativize(file).toString();
        // No class has a dash in its name, but META-INF and module-info do.
        if (name.endsWith(".class") && !name.contains("-") && isWanted.test(name)) {
          Files.createDirectories(folder.resolve(name).getParent());
          Files.copy(file, folder.resolve(name));
        }
      }
    }
  }
}
