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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the recovery search that the release 5ed1a34a stored. */
class StoredRecoveryTests {
  private static final Path FILES = Path.of("src/test/resources/releases/5ed1a34a");

  @TempDir private Path directory;

  private static Path stored(String name) throws IOException {
    return Release.onlyRun(FILES.resolve("store"), name);
  }

  @Test
  void its_table_is_read_whole() throws IOException {
    SearchRecord search = SearchRecord.read(stored("searches/test-commands")).orElseThrow();

    assertThat(search.summary()).isEqualTo("1 new in 8 trials");
    assertThat(new RecoveryTable(search.recovery()).rows())
        .map(row -> String.join("|", row))
        .containsExactly(
            "service|kill|outage|starts late|pause",
            "counter|NEVER|NEVER|1 s|1 s",
            "web|2 s|1 s|2 s|1 s");
  }

  @Test
  void its_run_is_reported_and_judged_again() throws IOException {
    Path page = directory.resolve("again.html");
    Result result = Result.of("report", "--output=" + page, stored("explore").toString());

    assertThat(result.exitCode()).as("%s", result).isOne();
    assertThat(Files.readString(page)).contains("once web was restarted");
    assertThat(
            new CommandChecker()
                .check(
                    JsonlHistory.read(stored("explore").resolve("history.jsonl")),
                    new Budget(Duration.ofMinutes(1)))
                .reason())
        .endsWith("once web was restarted.");
  }

  @Test
  @Tag("recovery")
  void its_accepted_scenario_covers_its_failure_and_the_search_keeps_its_fields()
      throws IOException {
    TestEngine.engine();
    Path search = stored("searches/test-commands");
    String compose = FILES.resolve("stack/compose.yml").toAbsolutePath().toString();
    Path known = Files.createDirectory(directory.resolve("known"));
    Files.writeString(
        known.resolve("a.scenario"),
        Files.readString(search.resolve("new/no-recovery-ab32fc7f.scenario"))
            .replace("stack/compose.yml", compose));

    Result result =
        Result.of(
            "explore",
            "--compose=" + compose,
            "--nemesis=kill",
            "--seeds=4",
            "--seed=1",
            "--threads=1",
            "--known=" + known,
            "--store=" + directory);

    assertThat(result.exitCode()).as("%s", result).isZero();
    assertThat(result.out()).contains("NEVER", "nothing new");
    assertThat(
            StoredFieldsTests.fields(
                directory.resolve("searches/test-commands/latest/search.json")))
        .containsAll(
            StoredFieldsTests.fields(search.resolve("search.json")).stream()
                .filter(field -> !field.contains("/pause"))
                .toList());
  }
}
