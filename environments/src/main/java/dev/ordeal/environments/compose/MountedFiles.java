package dev.ordeal.environments.compose;

import dev.ordeal.history.text.Sha256;
import dev.ordeal.simulator.linux.StoredRuns;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Hashes the user's files that containers mount, so that a replay can say when they have changed.
 */
final class MountedFiles {
  /** A larger folder is a project's whole tree or its data, which change all the time. */
  private static final int MOST_FILES = 200;

  /** Of a larger file, only the size counts. */
  private static final long MOST_BYTES = 1 << 20;

  private MountedFiles() {}

  static String hash(List<Path> sources) throws IOException {
    StringBuilder all = new StringBuilder();
    for (Path source : sources.stream().filter(Files::exists).toList()) {
      Path root = source.toRealPath();
      List<Path> files = new ArrayList<>();
      collect(root, files);
      Collections.sort(files);
      for (Path file : files.size() > MOST_FILES ? List.<Path>of() : files) {
        all.append(root.relativize(file)).append(' ').append(Files.size(file));
        if (Files.size(file) <= MOST_BYTES) {
          all.append(Sha256.hex(Files.readString(file, StandardCharsets.ISO_8859_1)));
        }
      }
    }
    return Sha256.hex(all.toString());
  }

  private static void collect(Path path, List<Path> files) throws IOException {
    if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
      files.add(path);
    } else if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && files.size() <= MOST_FILES) {
      try (Stream<Path> entries = Files.list(path)) {
        for (Path entry : entries.filter(each -> !StoredRuns.includes(each)).toList()) {
          collect(entry, files);
        }
      }
    }
  }
}
