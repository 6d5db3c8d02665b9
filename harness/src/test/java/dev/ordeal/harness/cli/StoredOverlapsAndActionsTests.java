package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.search.CallRow;
import dev.ordeal.report.search.OverlapRow;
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
 * Opens the searches that the release e7f31f73 stored: an overlap, an error answer, a caller that
 * dies, and a fault of the user's own.
 */
class StoredOverlapsAndActionsTests {
  private static final Path FILES = Path.of("src/test/resources/releases/e7f31f73");

  @TempDir private Path directory;

  private static Path page(String store) throws IOException {
    return Release.onlyRun(FILES.resolve(store), "searches/recovery");
  }

  private static SearchRecord search(String store) throws IOException {
    return SearchRecord.read(page(store)).orElseThrow();
  }

  private static List<CallFault> failedFaults(String store) throws IOException {
    return search(store).calls().stream()
        .flatMap(row -> row.attempts().stream())
        .filter(attempt -> attempt.state() == CallRow.State.FAILED)
        .map(CallRow.Attempt::fault)
        .toList();
  }

  @Test
  void its_searches_are_read_whole() throws IOException {
    assertThat(search("overlap").overlaps())
        .containsExactly(
            new OverlapRow(
                "POST /names/*",
                1,
                0,
                List.of(
                    new OverlapRow.Finding(
                        CallRow.State.FAILED,
                        "POST /names/* is accepted twice if two arrive at once"))));
    assertThat(failedFaults("error-answer")).containsExactly(CallFault.ANSWER_503);
    assertThat(failedFaults("caller-dies")).containsExactly(CallFault.KILL_CALLER);
    assertThat(search("caller-dies").title()).isEqualTo("1 new failure, 2 warnings");
    assertThat(new RecoveryTable(search("action").recovery()).rows())
        .containsExactly(List.of("service", "rotate-password"), List.of("broker", "NEVER"));
  }

  @ParameterizedTest
  @CsvSource({
    "overlap, is accepted twice if two arrive at once",
    "error-answer, GET /keys",
    "caller-dies, confirmed work is lost",
    "action, They passed once front was restarted"
  })
  void its_runs_are_reported_again(String store, String words) throws IOException {
    Path page = directory.resolve("again.html");
    Path run = Release.onlyRun(FILES.resolve(store), "table");

    Result result = Result.of("report", "--output=" + page, run.toString());

    assertThat(result.exitCode()).as("%s", result).isOne();
    assertThat(page).content(UTF_8).contains(words);
  }

  @ParameterizedTest
  @CsvSource({"overlap, race", "error-answer, shop", "caller-dies, shop", "action, shop"})
  @Tag("recovery")
  @Tag("nightly")
  void its_scenarios_still_fail_on_docker(String store, String tests) throws IOException {
    TestEngine.engine();
    String script = FILES + "/stack/" + tests + "-test.sh";

    try (Stream<Path> files = Files.list(page(store).resolve("new"))) {
      String scenario = files.findFirst().orElseThrow().toString();
      assertEnds(
          Result.of("recheck", scenario, "--runs=1", "--store=" + directory, "--", "bash", script),
          1,
          "still fails");
    }
  }
}
