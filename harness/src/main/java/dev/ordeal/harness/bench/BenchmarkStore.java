package dev.ordeal.harness.bench;

import static dev.ordeal.history.text.Json.STORED_JSON;

import dev.ordeal.history.text.Json;
import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunDirectory;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Stores runs of benchmarks as files named {@code <UTC timestamp>.json}.
 *
 * @param directory the directory of the files, {@code bench} in the run store
 */
public record BenchmarkStore(Path directory) {

  /** Stores a run and returns its file. */
  public Path add(BenchmarkRun run) throws IOException {
    Path file = directory.resolve(run.started().replaceAll("[-:]", "") + ".json");
    Files.createDirectories(directory);
    new RunDirectory(directory, "bench", Instant.parse(run.started()))
        .write(file, STORED_JSON.writerWithDefaultPrettyPrinter().writeValueAsString(run));
    return file;
  }

  /**
   * Reads all runs, oldest first.
   *
   * @throws IOException with the name of a file that is not a run of benchmarks, or is of a later
   *     version
   */
  public List<BenchmarkRun> runs() throws IOException {
    List<BenchmarkRun> runs = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "[0-9]*.json")) {
        for (Path file : files) {
          runs.add(read(file));
        }
      }
    }
    runs.sort(Comparator.comparing(BenchmarkRun::started));
    return runs;
  }

  private static BenchmarkRun read(Path file) throws IOException {
    StoredFormat.BENCHMARK_RESULT.checkJson(file, "format");
    try {
      BenchmarkRun run =
          Json.checked(() -> STORED_JSON.readValue(file.toFile(), BenchmarkRun.class));
      run.parsedResults(); // Checks them.
      return run;
    } catch (IOException | IllegalArgumentException e) {
      String problem = e.getMessage().lines().findFirst().orElse("");
      throw new IOException(file + " is not a run of benchmarks: " + problem, e);
    }
  }
}
