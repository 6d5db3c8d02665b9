package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What a name in {@code /proc}, {@code /sys} or {@code /dev} stands for at the moment. */
sealed interface GeneratedFile {
  /** Returns its type, such as {@link Inode#S_IFREG}. */
  int type();

  /** Makes the content of a file, with one character for each byte. It may read real files. */
  interface Content {
    String text() throws IOException;
  }

  record Text(Content content) implements GeneratedFile {
    @Override
    public int type() {
      return Inode.S_IFREG;
    }
  }

  record Folder(Supplier<SortedMap<String, GeneratedFile>> entries) implements GeneratedFile {
    @Override
    public int type() {
      return Inode.S_IFDIR;
    }
  }

  record Link(String target) implements GeneratedFile {
    @Override
    public int type() {
      return Inode.S_IFLNK;
    }
  }

  /** A link in {@code /proc/PID/fd} to what has no path, such as {@code pipe:[7]}. */
  record Unnamed(String text, LinuxProcess process, int descriptor) implements GeneratedFile {
    @Override
    public int type() {
      return Inode.S_IFLNK;
    }

    Description description() {
      return process.descriptors().get(descriptor);
    }
  }

  /** A name for which {@link Mounts} has a real file, such as {@code /dev/null}. */
  record Mounted(int type) implements GeneratedFile {}

  /** A character device that only the simulation has. */
  record Driver(Inode inode, Opener opener) implements GeneratedFile {
    /** Answers open(2) with a descriptor. */
    interface Opener {
      int open(Call call, int flags);
    }

    @Override
    public int type() {
      return Inode.S_IFCHR;
    }
  }

  /** Collects files by their paths, and makes the folders between them. */
  final class Tree {
    private final SortedMap<String, GeneratedFile> entries = new TreeMap<>();
    private final Map<String, Tree> below = new TreeMap<>();

    Tree add(String path, GeneratedFile file) {
      String[] parts = path.split("/", 2);
      if (parts.length == 1) {
        entries.put(path, file);
      } else {
        Tree folder = below.computeIfAbsent(parts[0], name -> new Tree()).add(parts[1], file);
        entries.put(parts[0], new Folder(folder::entries));
      }
      return this;
    }

    Tree text(String path, Content content) {
      return add(path, new Text(content));
    }

    /** Adds a file of one line. */
    Tree line(String path, Object value) {
      return text(path, () -> value + "\n");
    }

    Tree folder(String path, Supplier<Tree> files) {
      return add(path, new Folder(() -> files.get().entries()));
    }

    SortedMap<String, GeneratedFile> entries() {
      return entries;
    }
  }
}
