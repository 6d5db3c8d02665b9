package dev.ordeal.harness.cli;

import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.history.version.StoredFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the history in the directory of a run: ours, Jepsen's, or that of another tool. */
final class HistoryFile {
  /** The best first: Jepsen writes both EDN and text, and the text says less. */
  private static final List<String> NAMES =
      List.of(
          "history.jsonl",
          "history.edn",
          "history.json",
          "history.csv",
          "history.txt",
          "history.log",
          "jepsen.log");

  private static final String ZIPPED = ".gz";

  /** Runs of the same name are beside one another, with a link to the last. */
  private static final String LATEST = "latest";

  private static final String OTHERS = "(?i).*(history|operations|events).*\\.[a-z]+(\\.gz)?";

  private HistoryFile() {}

  /**
   * Returns the file, or the history in the directory.
   *
   * @throws IllegalArgumentException if the directory has none, or several by names of their own
   */
  static Path of(Path file) throws LaterVersionException {
    if (!Files.isDirectory(file)) {
      return file;
    }
    StoredFormat.checkRun(file); // A later version may keep its history under another name.
    for (String name : NAMES) {
      for (String each : List.of(name, name + ZIPPED)) {
        if (Files.exists(file.resolve(each))) {
          return file.resolve(each);
        }
      }
    }
    if (Files.isDirectory(file.resolve(LATEST))) {
      return of(file.resolve(LATEST));
    }
    List<Path> others = others(file);
    if (others.size() == 1) {
      return others.get(0);
    }
    if (others.isEmpty() && Files.exists(file.resolve("test.jepsen"))) {
      throw new IllegalArgumentException(
          "the run has only test.jepsen, Jepsen's binary file; history.edn or history.txt is needed");
    }
    throw new IllegalArgumentException(
        others.isEmpty()
            ? "the directory has no history; looked for " + String.join(", ", NAMES)
            : "the directory has several histories; name one of "
                + String.join(", ", others.stream().map(Path::toString).toList()));
  }

  private static List<Path> others(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .filter(each -> each.getFileName().toString().matches(OTHERS))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
