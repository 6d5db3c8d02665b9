package dev.ordeal.environments;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.Stream;

/** A deployment that can hand out the files of its nodes. */
public interface NodeFiles {
  /** Copies each node's configuration, and its data if wanted, to {@code nodes/<node>/}. */
  void collectFiles(Path nodes, boolean withData) throws IOException;

  /**
   * Copies the files of one node that runs on this machine.
   *
   * @param files resolves a name in the node's directory
   */
  static void copy(Function<String, Path> files, Path to, boolean withData) throws IOException {
    copyFolder(files.apply(WorkDirectory.CONFIG), to.resolve(WorkDirectory.CONFIG));
    if (withData) {
      copyFolder(files.apply(WorkDirectory.DATA), to.resolve(WorkDirectory.DATA));
    }
  }

  /** Copies the regular files below a folder, if it exists. */
  static void copyFolder(Path from, Path to) throws IOException {
    if (!Files.isDirectory(from)) {
      return;
    }
    try (Stream<Path> all = Files.walk(from)) {
      for (Path file : all.toList()) {
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          try (InputStream in = Files.newInputStream(file)) {
            copyWithHoles(in, to.resolve(from.relativize(file)));
          }
        }
      }
    }
  }

  /**
   * Makes a sparse copy, because many systems preallocate each log file with tens of megabytes of
   * zeros.
   */
  static void copyWithHoles(InputStream in, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    byte[] block = new byte[1 << 16];
    byte[] zeros = new byte[block.length];
    try (RandomAccessFile out = new RandomAccessFile(to.toFile(), "rw")) {
      long size = 0;
      for (int read = in.read(block); read > 0; read = in.read(block)) {
        if (!Arrays.equals(block, 0, read, zeros, 0, read)) {
          out.seek(size);
          out.write(block, 0, read);
        }
        size += read;
      }
      out.setLength(size);
    }
  }
}
