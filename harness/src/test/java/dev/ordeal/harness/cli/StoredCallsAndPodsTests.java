package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.report.search.CallRow;
import dev.ordeal.report.search.RecoveryTable;
import dev.ordeal.report.search.SearchRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens the searches that the release 57a0fc03 stored: a broken call, a warning, a first start, and
 * a table on Kubernetes.
 */
class StoredCallsAndPodsTests {
  private static final Path FILES = Path.of("src/test/resources/releases/57a0fc03");
  private static final String TESTS = FILES + "/stack/call-test.sh";

  @TempDir private Path directory;

  private static Path page(String store) throws IOException {
    return Release.onlyRun(FILES.resolve(store), "searches/recovery");
  }

  private static SearchRecord search(String store) throws IOException {
    return SearchRecord.read(page(store)).orElseThrow();
  }

  private static List<String> rows(String store) throws IOException {
    return new RecoveryTable(search(store).recovery())
        .rows().stream().map(row -> String.join("|", row)).toList();
  }

  private Result recheck(String store, String folder, String... more) throws IOException {
    try (Stream<Path> files = Files.list(page(store).resolve(folder))) {
      String scenario = files.findFirst().orElseThrow().toString();
      return Result.of(
          Stream.concat(
                  Stream.of("recheck", scenario, "--runs=1", "--store=" + directory),
                  Stream.of(more))
              .toArray(String[]::new));
    }
  }

  @Test
  void its_calls_and_warnings_are_read_whole() throws IOException {
    CallRow write = search("call").calls().get(0);

    assertThat(write.title()).isEqualTo("PUT /notes/*, call 1: front to store, PUT /*");
    assertThat(write.attempts()).extracting(CallRow.Attempt::state).contains(CallRow.State.FAILED);
    assertThat(search("call").title()).isEqualTo("1 new failure");
    assertThat(search("warning").title()).isEqualTo("no failure, 1 warning");
    assertThat(search("warning").warnings().get(0).diagnoses().get(0).text())
        .contains("fatal: the store is gone");
  }

  @Test
  void its_tables_are_read_whole() throws IOException {
    assertThat(rows("first-start")).containsExactly("service|first start", "front|NEVER");
    assertThat(rows("kubernetes")).containsExactly("service|eviction", "store|WARNING");
    assertThat(search("kubernetes").failures().get(0).diagnoses().get(0).text())
        .contains("emptyDir goes with its pod");
  }

  @ParameterizedTest
  @CsvSource({
    "call, GET /notes/* got 404",
    "first-start, the migration is locked",
    "kubernetes, earlier data is gone"
  })
  void its_runs_are_reported_again(String store, String words) throws IOException {
    Path page = directory.resolve("again.html");
    Path run = Release.onlyRun(FILES.resolve(store), "table");

    Result result = Result.of("report", "--output=" + page, run.toString());

    assertThat(result.exitCode()).as("%s", result).isOne();
    assertThat(Files.readString(page)).contains(words);
  }

  @Test
  void a_report_keeps_the_quoted_log_line_also_if_its_run_has_another_name() throws IOException {
    Path run = Release.onlyRun(FILES.resolve("call"), "table");
    Path copy = Files.createDirectory(directory.resolve("copy"));
    for (String file : List.of("history.jsonl", "trial.json")) {
      Files.copy(run.resolve(file), copy.resolve(file));
    }
    Path page = directory.resolve("again.html");

    for (Path each : List.of(run, copy)) {
      assertThat(Result.of("report", "--output=" + page, each.toString()).exitCode()).isOne();
      assertThat(Files.readString(page)).contains("<dt>front log</dt><dd>error: PUT failed");
    }
  }

  @ParameterizedTest
  @CsvSource({"call, new", "warning, warnings", "first-start, new"})
  @Tag("recovery")
  @Tag("nightly")
  void its_scenarios_still_fail_on_docker(String store, String folder) throws IOException {
    TestEngine.engine();

    assertEnds(recheck(store, folder, "--", "bash", TESTS), 1, "still fails");
  }

  @Test
  @Tag("kubernetes")
  @Tag("nightly")
  void its_scenario_still_fails_on_kubernetes() throws IOException {
    PlantedChart.needCluster();
    String context = "--context=" + PlantedChart.CONTEXT;

    assertEnds(
        recheck("kubernetes", "new", context, "--", "env", "FRONT=127.0.0.1:28451", "bash", TESTS),
        1,
        "still fails");
  }
}
