package dev.ordeal.harness.cli;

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

  private Result replay(String setting, String steps) throws IOException {
    Path scenario = store.resolve("steps.scenario");
    Files.writeString(
        scenario,
        "target paxos %s\nnodes 3\nworkload register keys=1 ops-per-key=1\n%s\n"
            .formatted(setting, steps));
    return Result.of("replay", scenario.toString(), "--store=" + store);
  }
}
