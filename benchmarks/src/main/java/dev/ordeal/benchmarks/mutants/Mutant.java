package dev.ordeal.benchmarks.mutants;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/** One mistake in a library, and the edits that put it there. */
record Mutant(String name, String mistake, List<Edit> edits) {
  static final Mutant UNMUTATED = of("unmutated", "the published jar");

  static Mutant of(String name, String mistake, Edit... edits) {
    return new Mutant(name, mistake, List.of(edits));
  }

  /**
   * Writes an edited copy of a library's jar. The JVM verifies the edited classes, because a node
   * that cannot load one would fail, and the mutant would count as found.
   *
   * @param published the library's jar, followed by its dependencies
   */
  void write(List<Path> published, Path copy) throws IOException {
    Files.createDirectories(copy.getParent());
    Files.copy(published.get(0), copy, StandardCopyOption.REPLACE_EXISTING);
    List<String> edited = new ArrayList<>();
    try (FileSystem jar = FileSystems.newFileSystem(copy)) {
      for (Edit edit : edits) {
        edited.add(edit.applyTo(jar, edited.size()));
      }
    }
    URL[] path = new URL[published.size()];
    for (int i = 0; i < path.length; i++) {
      path[i] = (i == 0 ? copy : published.get(i)).toUri().toURL();
    }
    try (URLClassLoader loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
      for (String type : edited) {
        // Reflection links the class without running its static initializer.
        var _ = loader.loadClass(type).getDeclaredConstructors();
      }
    } catch (ClassNotFoundException | LinkageError e) {
      throw new IllegalArgumentException(
          name + " does not load: " + e.toString().lines().findFirst().orElseThrow(), e);
    }
  }
}
