package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.process.HostDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Files that a disk has from its beginning. Each is copied when a program first looks for it, since
 * an empty database has a thousand and uses few.
 */
final class PreparedFiles {
  /** The listings of the folders that this JVM has used. Those never change. */
  private static final Map<Path, List<Original>> LISTINGS = new HashMap<>();

  /** A file, folder or link; {@code below} is empty or begins with a slash. */
  private record Original(Path path, String below, int mode) {}

  /** A regular file that is not copied yet, with the number of its inode. */
  record Waiting(Path original, int mode, long number) {}

  private final HostDisk disk;
  private final NavigableMap<String, Waiting> waiting = new TreeMap<>();

  /** Far above those that {@link HostFiles} gives out. */
  private long nextNumber = 1L << 30;

  PreparedFiles(HostDisk disk) {
    this.disk = disk;
  }

  /**
   * Adds what a folder holds to one of the disk, except for names that are taken. Returns the modes
   * of the new folders.
   */
  Map<RealPath, Integer> add(Path from, RealPath to) throws IOException {
    if (!LISTINGS.containsKey(from)) {
      LISTINGS.put(from, list(from));
    }
    Map<RealPath, Integer> modes = new HashMap<>();
    for (Original each : LISTINGS.get(from)) {
      RealPath name = new RealPath(to.area(), to.text() + each.below);
      if ((each.mode & Inode.S_IFMT) == Inode.S_IFREG) {
        waiting.put(name.text(), new Waiting(each.path, each.mode, nextNumber++));
      } else {
        copyUnlessTaken(each.path, name);
        modes.put(name, each.mode);
      }
    }
    return modes;
  }

  private static List<Original> list(Path folder) throws IOException {
    List<Original> all = new ArrayList<>();
    int start = RealPath.textOf(folder).length();
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted().toList()) {
        all.add(
            new Original(
                path,
                RealPath.textOf(path).substring(start),
                (int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS)));
      }
    }
    return all;
  }

  /** Copies the file with this name, if there is one that waits. */
  Optional<Waiting> copy(RealPath name) throws IOException {
    Optional<Waiting> file = Optional.ofNullable(waiting.remove(name.text()));
    if (file.isPresent()) {
      copyUnlessTaken(file.get().original, name);
      disk.keepAsItIs(name.toPath(disk.directory()));
    }
    return file;
  }

  private void copyUnlessTaken(Path original, RealPath name) throws IOException {
    Path path = name.toPath(disk.directory());
    if (!Files.exists(path) && !Files.isSymbolicLink(path)) {
      Files.copy(original, path, LinkOption.NOFOLLOW_LINKS);
    }
  }

  /** Returns the files that wait anywhere below a folder, by their paths from there. */
  NavigableMap<String, Waiting> below(RealPath folder) {
    NavigableMap<String, Waiting> found = new TreeMap<>();
    String start = folder.text() + "/";
    waiting
        .subMap(start, start + Character.MAX_VALUE)
        .forEach((name, file) -> found.put(name.substring(start.length()), file));
    return found;
  }
}
