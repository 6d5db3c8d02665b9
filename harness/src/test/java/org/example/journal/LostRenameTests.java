package org.example.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("junit")
@Tag("nightly")
class LostRenameTests {
  @TempDir private Path folder;

  private Verdict run(TrialSimulator simulator, String disk, boolean syncsFolder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve(syncsFolder + ".yml"),
            """
            port: 8000
            http:
              read: {request: 'GET /${key}', absent: 404}
              write: {request: 'PUT /${key}', body: '${value}'}
            node:
              command: [java, -cp, '%s', %s, '${host}', '${port}', '${data}', '%s']
            """
                .formatted(
                    Path.of("target/test-classes").toAbsolutePath(),
                    RenamingStore.class.getName(),
                    syncsFolder));
    String text =
        "target %s\nworld disk=\"%s\"\nnodes 1\nwrite n1: a 1\nwrite n1: b 2\npower n1"
            .formatted(file, disk);
    return ScenarioTrial.run(
            ScenarioReader.read(text, Registry.load(), new SimEnvironment()), simulator)
        .verdict();
  }

  @Test
  void only_the_posix_disk_shows_a_missing_fsync_of_the_folder() throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    try (TrialSimulator simulator = new TrialSimulator()) {
      assertThat(run(simulator, "posix", false).reason()).startsWith("Lost write: the value of b");
      assertThat(run(simulator, "posix", true).status()).isEqualTo(Verdict.Status.VALID);
      assertThat(run(simulator, "ext4", false).status()).isEqualTo(Verdict.Status.VALID);
      assertThat(run(simulator, "forced", false).status()).isEqualTo(Verdict.Status.VALID);
    }
  }
}
