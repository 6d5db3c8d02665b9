package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes Ordeal's results within a mounted folder, where they would make each trial differ.
 * Names decide, since a replay must also overlook the stores of other commands.
 */
public final class StoredRuns {
  private static final Pattern RUN = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}Z");

  private StoredRuns() {}

  /** Returns whether a path is a usual store, a run, a link to one, or holds nothing but these. */
  public static boolean includes(Path path) {
    try {
      if (Files.isSymbolicLink(path)) {
        return String.valueOf(path.getFileName()).contains("latest")
            && hasNameOfRun(Files.readSymbolicLink(path));
      }
      if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        return false;
      }
      if (path.endsWith("results/runs")
          || path.endsWith("target/ordeal")
          || (hasNameOfRun(path) && Files.isSymbolicLink(path.resolveSibling("latest")))) {
        return true;
      }
      try (Stream<Path> listed = Files.list(path)) {
        Iterator<Path> entries = listed.iterator();
        boolean hasOnlyResults = entries.hasNext();
        while (hasOnlyResults && entries.hasNext()) {
          hasOnlyResults = includes(entries.next());
        }
        return hasOnlyResults;
      }
    } catch (IOException | UncheckedIOException notOfThisUser) {
      return false;
    }
  }

  private static boolean hasNameOfRun(Path path) {
    return RUN.matcher(String.valueOf(path.getFileName())).matches();
  }
}
