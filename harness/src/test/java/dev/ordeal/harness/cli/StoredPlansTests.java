package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the files of nights and experiments that were written for earlier releases. The scripts in
 * {@code .ci} run the project's own files and those of the manual.
 */
@Tag("commands")
class StoredPlansTests {
  @TempDir private Path folder;

  static Collection<Path> plans() throws IOException {
    Map<String, Path> byText = new LinkedHashMap<>();
    try (Stream<Path> files = Files.walk(Path.of("src/test/resources"))) {
      for (Path file : files.sorted().toList()) {
        if (file.getFileName().toString().matches(".*(night(ly)?|experiment)\\.yml")) {
          byText.putIfAbsent(Files.readString(file), file);
        }
      }
    }
    return byText.values();
  }

  @ParameterizedTest
  @MethodSource("plans")
  void it_runs_to_a_verdict(Path file) throws IOException {
    String text =
        Files.readString(file)
            .replace("seeds: 40", "seeds: 1")
            .replace("time-limit: 120s", "time-limit: 12s")
            .replace("[local, docker]", "[local]")
            .replace("known: known", "known: " + Files.createDirectory(folder.resolve("known")));
    Path cut = Files.writeString(folder.resolve("plan.yml"), text);
    String command = file.toString().endsWith("experiment.yml") ? "experiment" : "nightly";

    Result result =
        Result.of(command, cut.toString(), "--seed=1", "--store=" + folder.resolve("runs"));

    assertThat(result.err()).isEmpty();
    assertThat(result.exitCode()).as("%s", result).isIn(ExitCode.VALID, ExitCode.INVALID);
  }
}
