package dev.ordeal.harness.environment;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** A deployment whose nodes have their files on this machine. */
public interface NodeFiles {
  /** Returns, for each node, a function that resolves a name in the node's directory to a path. */
  Map<String, Function<String, Path>> nodeFiles();

  /** Copies each node's configuration, and its data if wanted, to {@code nodes/<node>/}. */
  default void collectFiles(Path nodes, boolean withData) throws IOException {
    for (Map.Entry<String, Function<String, Path>> node : nodeFiles().entrySet()) {
      Path to = nodes.resolve(node.getKey());
      copyFolder(node.getValue().apply(WorkDirectory.CONFIG), to.resolve(WorkDirectory.CONFIG));
      if (withData) {
        copyFolder(node.getValue().apply(WorkDirectory.DATA), to.resolve(WorkDirectory.DATA));
      }
    }
  }

  private static void copyFolder(Path from, Path to) throws IOException {
    if (!Files.isDirectory(from)) {
      return;
    }
    try (Stream<Path> all = Files.walk(from)) {
      for (Path file : all.toList()) {
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          Path copy = to.resolve(from.relativize(file));
          Files.createDirectories(copy.getParent());
          copyWithHoles(file, copy);
        }
      }
    }
  }

  /**
   * Makes a sparse copy, because many systems preallocate each log file with tens of megabytes of
   * zeros.
   */
  private static void copyWithHoles(Path from, Path to) throws IOException {
    byte[] block = new byte[1 << 16];
    byte[] zeros = new byte[block.length];
    try (InputStream in = Files.newInputStream(from);
        RandomAccessFile out = new RandomAccessFile(to.toFile(), "rw")) {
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
