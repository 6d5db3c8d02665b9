package dev.ordeal.runner.libraries;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The folder in which some tests of a library run. */
record Workspace(Path folder) {
  /** What the libraries' own builds give their JVMs. */
  static final List<String> OPENED =
      List.of(
          "--add-opens=java.base/java.lang=ALL-UNNAMED",
          "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
          "--add-opens=java.base/java.util=ALL-UNNAMED");

  /**
   * Unpacks the jar of the tests, which open their resources as files, and adds {@link SuiteMain}.
   */
  void install(Path tests, List<Path> jars) throws IOException {
    Path classes = folder.resolve("classes");
    try (ZipFile jar = new ZipFile(tests.toFile())) {
      for (ZipEntry entry : jar.stream().filter(each -> !each.isDirectory()).toList()) {
        copy(jar.getInputStream(entry), classes.resolve(entry.getName()));
      }
    }
    for (Class<?> type : List.of(SuiteMain.class, Outcome.class, Outcome.Status.class)) {
      String file = type.getName().replace('.', '/') + ".class";
      copy(type.getResourceAsStream("/" + file), classes.resolve(file));
    }
    List<Path> all = new ArrayList<>(List.of(classes));
    jars.stream().filter(jar -> !jar.equals(tests)).forEach(all::add);
    Files.write(folder.resolve("class-path.txt"), all.stream().map(Path::toString).toList());
  }

  private static void copy(InputStream from, Path to) throws IOException {
    try (from) {
      Files.createDirectories(to.getParent());
      Files.copy(from, to);
    }
  }

  /** Creates a working folder with the resources where the library's source tree has them. */
  Path createWorkingFolder(Path path) throws IOException {
    Path classes = folder.resolve("classes");
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.toString().endsWith(".class")) {
          copy(
              Files.newInputStream(file),
              path.resolve("src/test/resources").resolve(classes.relativize(file)));
        }
      }
    }
    Files.createDirectories(path.resolve("target"));
    return path;
  }

  List<Path> classPath() throws IOException {
    return Files.readAllLines(folder.resolve("class-path.txt")).stream().map(Path::of).toList();
  }

  String classPathOption() throws IOException {
    return classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns the file that says what the simulations run. */
  Path selection() {
    return folder.resolve("selection.txt");
  }

  Path report(Mode mode) {
    return folder.resolve(mode + ".txt");
  }
}
