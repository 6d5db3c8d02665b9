package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.Target;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two cheap rows of {@code ordeal bench search}; the nightly workflow runs the published bugs. */
@Tag("slow")
class SearchBenchmarkTests {
  @TempDir private Path directory;

  @Test
  void a_failure_counts_only_if_the_fixed_version_does_not_have_it() throws Exception {
    Needs.tool(SimulatorJvm::find);
    Path services = Files.createDirectories(directory.resolve("classes/META-INF/services"));
    Files.writeString(services.resolve(Target.class.getName()), StaleReads.class.getName());

    Process mended = start("mended", "2m");
    Process stillThere = start("still-there", "15s");
    mended.waitFor();
    stillThere.waitFor();

    assertThat(directory.resolve("mended.txt")).content().contains(" counts: ", "1 of 1");
    assertThat(directory.resolve("still-there.txt")).content().contains("0 of 1");
    assertThat(mended.exitValue()).isZero();
    assertThat(stillThere.exitValue()).isZero();
  }

  private Process start(String row, String limit) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            "dev.ordeal.harness.cli.Ordeal",
            "bench",
            "search",
            row,
            "--seeds=1",
            "--cpu-limit=" + limit,
            "--shrink-limit=1s",
            "--classpath=" + directory.resolve("classes"),
            "--store=" + directory.resolve(row))
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(row + ".txt").toFile())
        .start();
  }
}
