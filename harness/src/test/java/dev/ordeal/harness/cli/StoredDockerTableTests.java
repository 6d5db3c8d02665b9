package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Budget;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.runner.owntests.CommandChecker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens the searches on Docker that the release a835df01 stored: one with tests, one with items.
 */
class StoredDockerTableTests {
  private static final Path FILES = Path.of("src/test/resources/releases/a835df01");

  @TempDir private Path directory;

  private static Path run(String store) throws IOException {
    return Release.onlyRun(FILES.resolve(store), "explore");
  }

  private static SearchRecord search(String store) throws IOException {
    return SearchRecord.read(Release.onlyRun(FILES.resolve(store), "searches/recovery"))
        .orElseThrow();
  }

  private static List<String> rows(SearchRecord search) {
    return new RecoveryTable(search.recovery())
        .rows().stream().map(row -> String.join("|", row)).toList();
  }

  @Test
  void its_tables_are_read_whole() throws IOException {
    assertThat(rows(search("docker"))).containsExactly("service|kill", "counter|NEVER", "web|1 s");
    assertThat(search("docker").failures().get(0).diagnoses().get(0).text())
        .contains("web had 1 connection to counter");
    assertThat(rows(search("items")))
        .containsExactly("service|restart|replace", "worker|1 s|LOST 1 of 24");
    assertThat(search("items").outcome()).isEqualTo(SearchRecord.Outcome.FAILED);
  }

  @ParameterizedTest
  @CsvSource({"docker, once web was restarted", "items, 1 of 24 accepted items did not finish"})
  void its_runs_are_reported_and_judged_again(String store, String words) throws IOException {
    Path page = directory.resolve("again.html");
    Result result = Result.of("report", "--output=" + page, run(store).toString());

    assertThat(result.exitCode()).as("%s", result).isOne();
    assertThat(Files.readString(page)).contains(words);
    assertThat(
            new CommandChecker()
                .check(
                    JsonlHistory.read(run(store).resolve("history.jsonl")),
                    new Budget(Duration.ofMinutes(1)))
                .reason())
        .contains(words);
  }

  @Test
  @Tag("recovery")
  @Tag("nightly")
  void its_scenarios_still_fail_as_they_expect() throws IOException {
    TestEngine.engine();
    String store = "--store=" + directory;
    String ofTests = run("docker").resolve("shrunk.scenario").toString();
    String ofItems = run("items").resolve("shrunk.scenario").toString();

    assertThat(Result.of("recheck", ofTests, store, "--", "bash", FILES + "/stack/test.sh").out())
        .startsWith("still fails");
    assertThat(Result.of("recheck", ofItems, store, "--on=docker").out()).startsWith("still fails");
  }
}
