package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.nightly.PastNight;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.search.explorer.SeedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the searches that the releases stored, and a scenario with the steps of the fourth. */
class StoredSearchesTests {
  @TempDir private Path directory;

  @Test
  void a_search_is_read_whole() throws IOException {
    SearchRecord search = SearchRecord.read(Release.FOURTH.run("searches/planted")).orElseThrow();

    assertThat(search.summary()).isEqualTo("1 new in 1 trial");
    assertThat(search.millis()).isEqualTo(6173);
    assertThat(search.failures().get(0).scenario())
        .isEqualTo(Files.readString(Release.FOURTH.file("shrunk.scenario")));
  }

  @Test
  void a_night_that_searched_is_listed() throws IOException {
    assertThat(PastNight.list(Release.FOURTH.file("store")))
        .filteredOn(night -> night.directory().path().getParent().endsWith("searching"))
        .singleElement()
        .satisfies(night -> assertThat(night.trouble()).isEmpty());
  }

  @Test
  void an_accepted_scenario_covers_its_failure_and_the_search_keeps_its_fields()
      throws IOException {
    Path known = Release.FOURTH.run("searches/planted").resolve(SearchRecord.NEW);

    Result result =
        Result.of(
            "explore --plant F01 --seed 1330898329 --seeds 1 --threads 1 --known %s --store %s"
                .formatted(known, directory)
                .split(" ", -1));

    assertThat(result.exitCode()).as("%s", result).isZero();
    assertThat(
            StoredFieldsTests.fields(
                Release.onlyRun(directory, "searches/paxos").resolve("search.json")))
        .containsAll(StoredFieldsTests.fields(known.resolveSibling("search.json")));
  }

  @Test
  void a_scenario_with_every_new_line_is_written_as_it_was_read() throws Exception {
    String stored = Files.readString(Release.FOURTH.file("all-steps.scenario"));

    assertThat(
            ScenarioText.of(
                ScenarioReader.read(stored, Registry.load(), new SimEnvironment()), List.of()))
        .isEqualTo(stored);
  }

  @Test
  void a_search_of_test_commands_is_read_whole() throws IOException {
    SearchRecord search =
        SearchRecord.read(Release.FIFTH.run("searches/test-commands")).orElseThrow();

    assertThat(search.summary()).isEqualTo("1 new in 1 trial");
    assertThat(Release.FIFTH.run("explore").resolve("shrunk.scenario"))
        .usingCharset(UTF_8)
        .hasContent(search.failures().get(0).scenario());
  }

  @Test
  void a_run_of_test_commands_is_reported_without_its_project() throws IOException {
    Path page = directory.resolve("again.html");

    Result result =
        Result.of("report", "--output=" + page, Release.FIFTH.run("explore").toString());

    assertThat(result.exitCode()).as("%s", result).isEqualTo(1);
    assertThat(page).content(UTF_8).contains("the note is lost");
  }

  @Test
  void a_plan_is_read_whole() throws IOException {
    assertThat(new SeedFile(Release.FIFTH.file("corpus/microraft.txt"), "replay").tried())
        .hasSize(28);
  }
}
