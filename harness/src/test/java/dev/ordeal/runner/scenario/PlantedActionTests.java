package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.nio.file.Path;
import org.example.versioned.VersionedFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Upgrades and maintenance of a small store that a file describes, with and without planted
 * weaknesses.
 */
@Tag("search")
class PlantedActionTests {
  private static final TrialSimulator SIMULATOR = new TrialSimulator();

  @TempDir private Path folder;

  @BeforeAll
  static void requireJdk() {
    Needs.jdk25(SimulatorJvm::find);
  }

  @AfterAll
  static void endWorker() {
    SIMULATOR.close();
  }

  private SimulatedTrial run(String first, String next, String... steps) throws Exception {
    String text =
        "target "
            + VersionedFile.write(folder, first, next)
            + "\nnodes 1\nwrite n1\n"
            + String.join("\n", steps);
    return ScenarioTrial.run(
        ScenarioReader.read(text, Registry.load(), new SimEnvironment()),
        SIMULATOR.keepingClasses());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          plain    | migrates | upgrade n1, read n1                                       | VALID
          plain    | forgets  | upgrade n1, read n1                                       | INVALID
          plain    | forgets  | restart n1, read n1                                       | VALID
          plain    | migrates | upgrade n1, read n1, rollback n1, read n1                 | INVALID
          plain    | forgets  | pause n1, upgrade n1, back n1, read n1                    | INVALID
          plain    | migrates | after n1 log "stopping": kill n1, upgrade n1, back n1     | VALID
          plain    | migrates | after n1 log "stopping": pause n1, upgrade n1, back n1    | VALID
          in-place | plain    | maintain compact n1, restart n1                           | VALID
          in-place | plain    | after n1 truncate: kill n1, maintain compact n1, back n1, read n1 | INVALID
          plain    | plain    | after n1 create: kill n1, maintain compact n1, back n1, read n1   | VALID
          """)
  void an_action_loses_writes_only_with_its_weakness(
      String first, String next, String steps, Verdict.Status expected) throws Exception {
    SimulatedTrial run = run(first, next, steps.split(", "));

    assertThat(run.verdict().status()).as(run.verdict().reason()).isEqualTo(expected);
    assertThat(run.violations()).isEmpty();
  }

  @Test
  void a_task_that_never_succeeds_leaves_no_verdict() throws Exception {
    Verdict verdict =
        run("plain", "plain", "restart n1", "read n1", "maintain misspelt n1").verdict();

    assertThat(verdict.status()).isEqualTo(Verdict.Status.UNKNOWN);
    assertThat(verdict.reason()).contains("'misspelt' never succeeded", "HTTP 404");
  }

  @Test
  void a_paused_node_is_stopped_in_order_too() throws Exception {
    assertThat(run("plain", "migrates", "pause n1", "upgrade n1").history().events())
        .extracting(event -> event.operation().f())
        .contains("start-shutdown")
        .doesNotContain("start-kill");
  }
}
