package dev.ordeal.harness.cli;

import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.registry.UserClassPath;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** {@code --classpath}: adds a user's own targets, workloads, faults, checkers and models. */
final class ClassPathOption {
  private static final String VARIABLE = "ORDEAL_CLASSPATH";
  private static final String JVM_CLASS_PATH = "java.class.path";

  @Option(
      names = "--classpath",
      paramLabel = "PATH",
      order = 100,
      description = "Your own jars and classes, as for java -cp (default: $" + VARIABLE + ").")
  private String path;

  /**
   * Makes the classes available to everything that this thread looks up, and to JVMs that a target
   * starts by this JVM's class path; then returns what there is.
   */
  Registry registry() {
    addToClassPath();
    try {
      return Registry.load();
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    }
  }

  /** Makes the classes available without looking through them. */
  void addToClassPath() {
    String given = path == null ? System.getenv(VARIABLE) : path;
    if (given == null || given.isBlank()) {
      return;
    }
    List<Path> entries = entries(given);
    System.setProperty(UserClassPath.PROPERTY, given);
    String files =
        entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    System.setProperty(UserClassPath.FILES_PROPERTY, files);
    Thread thread = Thread.currentThread();
    try {
      thread.setContextClassLoader(new UserClasses(entries, thread.getContextClassLoader()));
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, "--classpath: " + e, e);
    }
    System.setProperty(
        JVM_CLASS_PATH, System.getProperty(JVM_CLASS_PATH) + File.pathSeparator + files);
  }

  private static List<Path> entries(String given) {
    List<Path> entries = new ArrayList<>();
    for (String entry : given.split(File.pathSeparator, -1)) {
      if (entry.endsWith("/*")) {
        entries.addAll(jars(existing(entry.substring(0, entry.length() - 2))));
      } else if (!entry.isBlank()) {
        entries.add(existing(entry));
      }
    }
    return entries;
  }

  private static Path existing(String entry) {
    Path path = Path.of(entry).toAbsolutePath().normalize();
    if (!Files.exists(path)) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "--classpath: no such file or directory: " + entry);
    }
    return path;
  }

  private static List<Path> jars(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS, "--classpath: cannot list " + directory + ": " + e, e);
    }
  }
}
