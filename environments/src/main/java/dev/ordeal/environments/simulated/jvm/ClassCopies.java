package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.simulator.linux.JavaFiles;
import dev.ordeal.simulator.linux.Unsimulated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Copies of containers' classes that outlive a trial, since kept classes need files that never
 * change. Equal files have the same copy, until the worker ends.
 */
final class ClassCopies {
  private static final Map<String, Path> KNOWN = new HashMap<>();

  private interface Filler {
    void fill(Path folder) throws IOException;
  }

  private ClassCopies() {}

  static Path jar(JavaFiles.Found jar) throws IOException {
    Path name = Path.of("classes.jar");
    return jar.isWritten() ? folder(new TreeMap<>(Map.of(name, jar))).resolve(name) : jar.content();
  }

  /** Takes files by their relative paths. */
  static Path folder(SortedMap<Path, JavaFiles.Found> files) throws IOException {
    return copy(
        files.keySet().toString(),
        files.values(),
        folder -> {
          for (Map.Entry<Path, JavaFiles.Found> file : files.entrySet()) {
            Files.copy(file.getValue().content(), place(folder, file.getKey().toString()));
          }
        });
  }

  static Path unpacked(JavaFiles.Found jar) throws IOException {
    return copy(
        "unpacked",
        List.of(jar),
        folder -> {
          try (ZipFile zip = new ZipFile(jar.content().toFile())) {
            for (ZipEntry entry : zip.stream().filter(each -> !each.isDirectory()).toList()) {
              Files.copy(
                  zip.getInputStream(entry),
                  place(folder, entry.getName()),
                  StandardCopyOption.REPLACE_EXISTING);
            }
          }
          try (Stream<Path> all = Files.walk(folder)) {
            for (Path each : all.toList()) {
              openToAll(each);
            }
          }
        });
  }

  /** Lets any user of a container read a file, whatever the worker's umask is. */
  static Path openToAll(Path file) throws IOException {
    return Files.setAttribute(file, "unix:mode", 0755);
  }

  private static Path place(Path folder, String name) throws IOException {
    Path file = folder.resolve(name).normalize();
    if (!file.startsWith(folder)) {
      throw new IOException(name + " leads out of its jar");
    }
    Files.createDirectories(file.getParent());
    return file;
  }

  private static Path copy(String kind, Collection<JavaFiles.Found> sources, Filler filler)
      throws IOException {
    return Unsimulated.get(() -> {
      StringBuilder versions = new StringBuilder(kind);
      for (JavaFiles.Found each : sources) {
        versions.append(
            each.isWritten()
                ? UUID.nameUUIDFromBytes(Files.readAllBytes(each.content()))
                : each.content() + "@" + Files.getLastModifiedTime(each.content()));
      }
      String key = versions.toString();
      if (!KNOWN.containsKey(key)) {
        Path folder =
            Files.createDirectories(
                WorkDirectory.create("classes", HarnessId.own())
                    .path()
                    .toRealPath()
                    .resolve("copy"));
        filler.fill(folder);
        KNOWN.put(key, folder);
      }
      return KNOWN.get(key);
    });
  }
}
