package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists, copies and deletes real folders, and follows no link in them. */
final class RealFolders {
  private RealFolders() {}

  /** Returns the sorted names in a folder. */
  static List<String> names(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.map(Path::getFileName).map(RealPath::textOf).sorted().toList();
    }
  }

  /** Copies whatever has this path, and keeps the hard links within it. */
  static void copy(Path top, Path to) throws IOException {
    if (!Files.exists(top, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    Map<Object, Path> copies = new HashMap<>();
    try (Stream<Path> all = Files.walk(top)) {
      for (Path file : all.toList()) {
        Path copy = to.resolve(top.relativize(file));
        Path first =
            copies.putIfAbsent(
                Files.getAttribute(file, "fileKey", LinkOption.NOFOLLOW_LINKS), copy);
        if (first == null) {
          Files.copy(file, copy, LinkOption.NOFOLLOW_LINKS);
        } else {
          Files.createLink(copy, first);
        }
      }
    }
  }

  /** Deletes whatever has this path, and returns the number of regular files in it. */
  static int delete(Path top) throws IOException {
    if (!Files.exists(top, LinkOption.NOFOLLOW_LINKS)) {
      return 0;
    }
    int count = 0;
    try (Stream<Path> all = Files.walk(top)) {
      for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
        count += Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) ? 1 : 0;
        Files.delete(file);
      }
    }
    return count;
  }
}
