package dev.ordeal.harness.target;

import dev.ordeal.targetapi.installed.UserCache;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Copies the code of built-in targets out of the runnable jar. On a node's class path, the
 * libraries in that jar would shadow the node's own.
 */
final class NodeClasses {
  private static final String PACKAGE = "dev.ordeal.target.";
  private static Optional<Path> copy = Optional.empty();

  private NodeClasses() {}

  /** Returns the jar or folder from which a node loads a class. */
  static Path of(Class<?> type) {
    Path source = sourceOf(type);
    return type.getName().startsWith(PACKAGE) && source.equals(sourceOf(NodeClasses.class))
        ? copyOf(source)
        : source;
  }

  private static Path sourceOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(type + " comes from no file", e);
    }
  }

  private static synchronized Path copyOf(Path jar) {
    if (copy.isEmpty()) {
      Path folder = UserCache.folder("node-classes");
      try (ZipFile all = new ZipFile(jar.toFile())) {
        String prefix = PACKAGE.replace('.', '/');
        List<? extends ZipEntry> own =
            all.stream().filter(entry -> entry.getName().startsWith(prefix)).toList();
        long hash =
            own.stream().mapToLong(ZipEntry::getCrc).reduce(0, (sum, crc) -> 31 * sum + crc);
        Path file = folder.resolve("systems-%016x.jar".formatted(hash));
        if (Files.notExists(file)) {
          write(all, own, file);
        }
        copy = Optional.of(file);
      } catch (IOException e) {
        throw new IllegalStateException(
            "cannot keep the nodes' classes in %s: set XDG_CACHE_HOME to a folder that you can write to"
                .formatted(folder),
            e);
      }
    }
    return copy.get();
  }

  private static void write(ZipFile from, List<? extends ZipEntry> entries, Path file)
      throws IOException {
    Path part = Files.createDirectories(file.getParent()).resolve(UUID.randomUUID() + ".part");
    try (ZipOutputStream out =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(part)))) {
      for (ZipEntry entry : entries) {
        out.putNextEntry(new ZipEntry(entry));
        from.getInputStream(entry).transferTo(out);
      }
    }
    Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
