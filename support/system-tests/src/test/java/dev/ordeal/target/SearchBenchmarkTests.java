package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.Target;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs cheap rows of {@code ordeal bench search}. The nightly workflow runs all rows. */
@Tag("search")
class SearchBenchmarkTests {
  @TempDir private Path directory;

  @BeforeAll
  static void needsItsJdk() {
    Needs.jdk25(SimulatorJvm::find);
  }

  @Test
  void finds_a_published_stall_without_a_hint() throws Exception {
    assertFound("microraft-54");
  }

  @Tag("nightly")
  @Test
  void finds_a_published_lost_write_without_a_hint() throws Exception {
    assertFound("ZOOKEEPER-2845");
  }

  private void assertFound(String bug) throws Exception {
    assertThat(search(bug, "--cpu-limit=3m", "--shrink-limit=3s")).contains(" counts: ", "1 of 1");
  }

  @Tag("nightly")
  @Test
  void a_failure_counts_only_if_the_fixed_version_does_not_have_it() throws Exception {
    String classes = withStaleReads();

    assertThat(search("mended", classes, "--cpu-limit=2m", "--shrink-limit=1s"))
        .contains(" counts: ", "1 of 1");
    assertThat(search("still-there", classes, "--cpu-limit=15s", "--shrink-limit=1s"))
        .contains("0 of 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"never-starts", "broken-fix"})
  void a_version_that_never_starts_is_an_error_and_not_a_miss(String row) throws Exception {
    assertThat(search(255, row, withStaleReads(), "--cpu-limit=20s", "--shrink-limit=1s"))
        .contains("version 0 does not run even without faults: ")
        .doesNotContain("0 of 1");
  }

  private String withStaleReads() throws IOException {
    Path services = Files.createDirectories(directory.resolve("classes/META-INF/services"));
    Files.writeString(services.resolve(Target.class.getName()), StaleReads.class.getName());
    return "--classpath=" + directory.resolve("classes");
  }

  private String search(String row, String... options) throws Exception {
    return search(0, row, options);
  }

  /** Returns the output of one search, in a JVM of its own because it measures processor time. */
  private String search(int exitCode, String row, String... options) throws Exception {
    Path output = directory.resolve(row + ".txt");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.ordeal.harness.cli.Ordeal",
                "bench",
                "search",
                row,
                "--seeds=1",
                "--store=" + directory.resolve(row)));
    command.addAll(List.of(options));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    int code = process.waitFor();

    String printed = Files.readString(output);
    assertThat(code).as(printed).isEqualTo(exitCode);
    return printed;
  }
}
