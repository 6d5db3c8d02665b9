package dev.ordeal.simulator.process;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The regular files of a disk, each known by the key that the real file system has for it. */
final class DiskFiles {
  private final Path directory;
  private final Path links;
  private final Map<Object, DiskFile> byKey = new HashMap<>();
  private int count;
  private boolean keepsVersions;

  DiskFiles(Path directory, Path links) {
    this.directory = directory;
    this.links = links;
  }

  void keepVersions() {
    keepsVersions = true;
  }

  boolean keepsVersions() {
    return keepsVersions;
  }

  /** Returns the file with this key; null if nobody has asked for it by its name yet. */
  DiskFile withKey(Object key) {
    return byKey.get(key);
  }

  /** Returns an open file; empty if it is no regular file with a name on this disk. */
  Optional<DiskFile> opened(Object key, Path name) throws IOException {
    if (!byKey.containsKey(key)
        && name.startsWith(directory)
        && at(name).isEmpty()
        && !Files.exists(name)) {
      // It has lost the name under which it was opened, but may have another one.
      all();
    }
    return Optional.ofNullable(byKey.get(key));
  }

  /** Returns the file with this real path; empty if it is no regular file of this disk. */
  Optional<DiskFile> at(Path path) throws IOException {
    if (!path.startsWith(directory)) {
      return Optional.empty();
    }
    BasicFileAttributes attributes;
    try {
      attributes = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
    } catch (FileSystemException gone) {
      return Optional.empty();
    }
    return at(path, attributes);
  }

  private Optional<DiskFile> at(Path path, BasicFileAttributes attributes) throws IOException {
    if (!attributes.isRegularFile()) {
      return Optional.empty();
    }
    DiskFile file = byKey.get(attributes.fileKey());
    if (file == null) {
      if (count == 0) {
        Files.createDirectories(links);
      }
      int index = count++;
      file = new DiskFile(index, Files.createLink(links.resolve("file-" + index), path));
      if (keepsVersions) {
        file.keepVersions();
      }
      byKey.put(attributes.fileKey(), file);
    }
    file.hasSize(attributes.size());
    return Optional.of(file);
  }

  /** Returns all files by their paths. */
  SortedMap<Path, DiskFile> all() throws IOException {
    return below(directory, Integer.MAX_VALUE);
  }

  /** Returns the files that have a name in this very folder. */
  SortedMap<Path, DiskFile> in(Path folder) throws IOException {
    return below(folder, 1);
  }

  private SortedMap<Path, DiskFile> below(Path folder, int depth) throws IOException {
    SortedMap<Path, DiskFile> all = new TreeMap<>();
    if (folder.startsWith(directory) && Files.exists(folder)) {
      Files.walkFileTree(
          folder,
          Set.of(),
          depth,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes attributes)
                throws IOException {
              at(path, attributes).ifPresent(file -> all.put(path, file));
              return FileVisitResult.CONTINUE;
            }
          });
    }
    return all;
  }

  /** Frees the files that have lost their last name, and returns them. */
  List<DiskFile> dropDeleted() throws IOException {
    List<DiskFile> dropped = new ArrayList<>();
    for (Iterator<DiskFile> files = byKey.values().iterator(); files.hasNext(); ) {
      DiskFile file = files.next();
      if (Files.getAttribute(file.link(), "unix:nlink").equals(1)) {
        Files.delete(file.link());
        files.remove();
        dropped.add(file);
      }
    }
    return dropped;
  }
}
