package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code replay} distinguishes lost writes from stale reads, as {@code explore} does. */
class ReplayLossTests {
  @TempDir private Path store;

  @Test
  void a_write_that_never_comes_back_is_called_lost() throws IOException {
    Result result = replay("plant=\"M09\"", "write n1\nkill n1 n2 n3");

    assertThat(result.exitCode()).isEqualTo(ExitCode.INVALID);
    assertThat(result.out()).contains("invalid: Lost write: ").doesNotContain(" s/1 s");
  }

  @Test
  void a_node_that_is_only_behind_has_lost_nothing() throws IOException {
    Result result = replay("reads=\"local\"", "kill n3\nwrite n2\nwrite n2");

    assertThat(result.out()).contains("invalid: Stale read").doesNotContain("Lost write");
  }

  @Test
  void a_lost_write_keeps_its_name_when_its_run_is_read_again() throws IOException {
    // The write is read before it is lost, so to a checker the last reads are only stale.
    replay("plant=\"M09\"", "write n1\nread n1\nkill n1 n2 n3");
    String run = store.resolve("latest").toString();
    Path page = store.resolve("again.html");

    Result report = Result.of("report", "--output=" + page, run);

    assertThat(report.exitCode()).isEqualTo(ExitCode.INVALID);
    assertThat(report.out()).contains("invalid: Lost write: ", "after all faults had ended");
    assertThat(page).content(UTF_8).contains("after all faults had ended");
    assertThat(Result.of("check", "--json", run).out()).contains("\"kind\":\"lost write\"");
    assertThat(Result.of("check", "--model=cas-register", run).out())
        .contains("invalid: Stale read");
  }

  @Test
  void a_stale_read_keeps_its_name_too() throws IOException {
    replay("reads=\"local\"", "kill n3\nwrite n2\nwrite n2");

    assertThat(Result.of("check", store.resolve("latest").toString()).out())
        .contains("invalid: Stale read")
        .doesNotContain("Lost write", "The history alone");
  }

  private Result replay(String setting, String steps) throws IOException {
    Path scenario = store.resolve("steps.scenario");
    Files.writeString(
        scenario,
        "target paxos %s\nnodes 3\nworkload register keys=1 ops-per-key=1\n%s\n"
            .formatted(setting, steps));
    return Result.of("replay", scenario.toString(), "--store=" + store);
  }
}
