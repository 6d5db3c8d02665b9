package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.confirmed.Confirmation;
import dev.ordeal.report.confirmed.Suspects;
import dev.ordeal.report.confirmed.Versions;
import dev.ordeal.report.page.HtmlReport;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.walk.StepText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the walks that the third release stored, and what it found out about a failure. */
class StoredWalksTests {
  @TempDir private Path directory;

  /** The release read the second file, and wrote it out as the first. */
  @ParameterizedTest
  @ValueSource(strings = {"all-steps.scenario", "short-steps.scenario"})
  void a_scenario_with_every_step_and_trap_is_read_whole(String name) throws Exception {
    List<String> lines =
        Files.readAllLines(Release.THIRD.file("all-steps.scenario")).stream()
            .filter(line -> !line.startsWith("#"))
            .toList();

    Scenario scenario =
        ScenarioReader.read(
            Files.readString(Release.THIRD.file(name)), Registry.load(), new SimEnvironment());

    assertThat(scenario.steps())
        .map(StepText::of)
        .isEqualTo(lines.subList(lines.indexOf("write n1 n2"), lines.size()));
    assertThat(ScenarioText.of(scenario, List.of()).lines()).containsSubsequence(lines);
  }

  @Test
  void a_shrunk_walk_is_replayed() {
    Result result =
        Result.of("replay", "" + Release.THIRD.file("walk.scenario"), "--store", "" + directory);

    assertThat(result.out()).contains("3 paxos", "failed as expected: I05");
    assertThat(result.exitCode()).isEqualTo(1);
  }

  @Test
  void a_run_with_a_walk_is_checked_and_replayed() throws IOException {
    Path store = Release.THIRD.copyTo(directory);
    String run = Release.onlyRun(store, "walk").toString();

    assertThat(Result.of("check", run).out()).contains("Linearizable: 52 operations on 6 keys.");
    assertThat(Result.of("replay", run, "--store", "" + store).out())
        .contains("nemesis walk:2", "\nvalid: Linearizable");
  }

  @Test
  void a_confirmation_versions_and_suspects_are_read_whole_and_reported() throws IOException {
    Path stored = Release.THIRD.run("scenario");
    RunDirectory copy =
        RunDirectory.open(Release.onlyRun(Release.THIRD.copyTo(directory), "scenario"));

    assertThat(HtmlReport.write(copy))
        .content(UTF_8)
        .containsIgnoringCase("confirmed in 1 of 1 try on local")
        .containsIgnoringCase("fails from 3.9.3")
        .contains("Unable to load database on disk", "currentEpoch.tmp")
        .doesNotContainPattern("<p class=\"problem\">(?!Note: process)");

    Confirmation.read(stored).orElseThrow().write(copy);
    Versions.read(stored).orElseThrow().write(copy);
    Suspects.read(stored).orElseThrow().write(copy);
    for (String name : List.of("confirmation.json", "versions.json", "suspects.json")) {
      assertThat(fields(copy.path().resolve(name)))
          .containsSubsequence(fields(stored.resolve(name)));
    }
  }

  /** Drops the commas, since a new field may follow the last one. */
  private static List<String> fields(Path file) throws IOException {
    return Files.readAllLines(file).stream().map(line -> line.replaceFirst(",$", "")).toList();
  }
}
