package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.report.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nights, their searches and experiments run under any name. */
class PlanNamesTests {
  private static final String NAME = "Nuit d'été & " + "long ".repeat(60) + "night";

  @TempDir private Path folder;

  private Result run(String command, String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("plan.yml"), "name: \"" + NAME + "\"\n" + yaml);
    return Result.of(command, file.toString(), "--seed=1", "--store=" + folder.resolve("runs"));
  }

  @Test
  void a_night_and_its_search_keep_their_names_on_the_page() throws IOException {
    String yaml =
        """
        budget: 5m
        matrix: [{environments: [sim], nemeses: [none], trial: {time-limit: 1s, nodes: 3}}]
        searches: [{name: "première recherche", seeds: 1, threads: 1, nemesis: kill}]
        """;

    assertEnds(run("nightly", yaml), 0, "1 valid of 1 trial");
    assertThat(folder.resolve("runs/nights/" + RunStore.folderName(NAME) + "/latest/index.html"))
        .content(UTF_8)
        .contains("été &amp; long", "première recherche");
  }

  @Test
  void an_experiment_runs_with_its_control() throws IOException {
    String yaml =
        """
        hypothesis: It answers.
        environment: sim
        repetitions: 1
        trial: {time-limit: 2s, nodes: 3}
        schedule: [{at: 1s, fault: "pause:one", for: 100ms}]
        control: {schedule: []}
        steady-state: {answered-rate: {at-least: 50%}}
        """;

    assertEnds(run("experiment", yaml), 0, "passed: It answers.");
  }

  @Test
  @Tag("docker")
  void a_night_runs_real_nodes_with_many_faults() throws IOException {
    TestEngine.engine();
    String yaml =
        """
        budget: 20m
        matrix:
          - environments: [local, docker]
            nemeses: ["partition:one@1s+1s,kill:one@3s+1s,pause:one@5s+1s"]
            trial: {time-limit: 8s, nodes: 3}
        """;

    assertEnds(run("nightly", yaml), 0, "2 valid of 2 trials");
  }
}
