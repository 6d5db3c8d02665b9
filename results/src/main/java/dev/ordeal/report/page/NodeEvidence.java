package dev.ordeal.report.page;

import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.confirmed.Suspects;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files and waiting threads of a node when its trial failed or was stopped.
 *
 * @param files its configuration, data and threads
 * @param waits who waits for whom, a sentence for each thread; locks come first
 */
record NodeEvidence(String node, List<FileLinks.Link> files, List<String> waits) {
  private static final int FILES_MAX = 60;
  private static final String WAITS = "    waits for ";

  /** Returns whether the files are those of the moment of the failure, not of the trial's end. */
  static boolean isOfFailure(RunDirectory run) {
    return Files.isDirectory(run.path().resolve(Suspects.AT_FAILURE));
  }

  /** Returns the evidence of each node that left files other than logs. */
  static List<NodeEvidence> of(RunDirectory run) {
    Path nodes = isOfFailure(run) ? run.path().resolve(Suspects.AT_FAILURE) : run.nodes();
    List<NodeEvidence> all = new ArrayList<>();
    if (!Files.isDirectory(nodes)) {
      return all;
    }
    try (Stream<Path> folders = Files.list(nodes)) {
      for (Path node : folders.filter(Files::isDirectory).sorted().toList()) {
        List<FileLinks.Link> files = files(run, node);
        if (!files.isEmpty()) {
          all.add(new NodeEvidence(node.getFileName().toString(), files, waits(node)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all;
  }

  private static List<FileLinks.Link> files(RunDirectory run, Path node) throws IOException {
    try (Stream<Path> files = Files.walk(node)) {
      return files
          .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .filter(file -> !file.getParent().equals(node) || file.endsWith("threads.txt"))
          .sorted()
          .limit(FILES_MAX)
          .map(file -> FileLinks.link(run, file, node.relativize(file).toString()))
          .toList();
    }
  }

  private static List<String> waits(Path node) throws IOException {
    Path threads = node.resolve("threads.txt");
    List<String> waits = new ArrayList<>();
    if (!Files.isRegularFile(threads, LinkOption.NOFOLLOW_LINKS)) {
      return waits;
    }
    String thread = "";
    for (String line : Files.readAllLines(threads)) {
      if (line.startsWith("\"")) {
        thread = line.substring(0, line.lastIndexOf('"') + 1);
      } else if (line.startsWith(WAITS)) {
        waits.add(
            line.startsWith(WAITS + "a lock") ? 0 : waits.size(), thread + " " + line.strip());
      }
    }
    return waits;
  }
}
