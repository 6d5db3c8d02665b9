package dev.ordeal.harness.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.RunSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDifferencesTests {
  @TempDir private Path store;

  private RunSummary run(String name, int seed, String version) throws IOException {
    RunDirectory run = new RunStore(store).create(name, Instant.ofEpochSecond(seed));
    run.write(
        run.trial(),
        "{\"seed\":%d,\"clients\":5,\"targetVersion\":\"%2$s\",\"targetSettings\":{\"version\":\"%2$s\"}}"
            .formatted(seed, version));
    return RunSummary.read(run);
  }

  @Test
  void names_only_the_settings_in_which_runs_of_one_name_differ() throws IOException {
    List<RunSummary> runs = List.of(run("a", 1, "3.9.3"), run("a", 2, "3.9.4"), run("b", 3, "1"));

    assertThat(runs)
        .map(new RunDifferences(runs)::of)
        .containsExactly("Target version 3.9.3 · Seed 1", "Target version 3.9.4 · Seed 2", "");
    assertThat(RunPage.of(runs.get(0), runs)).contains("Target version 3.9.4 · Seed 2");
  }
}
