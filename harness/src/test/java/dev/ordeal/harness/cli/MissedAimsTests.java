package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissedAimsTests {
  @TempDir Path store;

  private Result test(int nodes, String nemesis) {
    Result result =
        Result.of(
            "test",
            "--on=sim",
            "--target=paxos",
            "--nodes=" + nodes,
            "--nemesis=" + nemesis,
            "--time-limit=5s",
            "--rate=10",
            "--seed=1",
            "--name=t",
            "--store=" + store);
    assertThat(result.err()).isEmpty();
    return result;
  }

  @ParameterizedTest
  @CsvSource({
    "3, pause:leader, no leader was known",
    "3, delay:followers, no leader was known",
    "3, partition:leader-minority, no leader was known",
    "3, partition:ring, it needs 4 nodes",
    "1, pause:followers, it needs 2 nodes"
  })
  void the_closing_lines_and_the_report_say_so(int nodes, String fault, String why) {
    String remark = fault + " missed its aim: " + why;

    Result result = test(nodes, "kill:all@1s+3s," + fault + "@3s+500ms");

    assertThat(result.out()).contains("note: " + remark, "unknown: No aimed fault hit: " + remark);
    assertThat(result.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(store.resolve("t/latest/report.html")).content(UTF_8).contains(remark);
  }

  @Test
  void a_fault_that_hit_the_leader_has_no_remark() {
    assertThat(test(3, "kill:leader@2s+1s").out()).doesNotContain("missed");
  }

  @Test
  void one_hit_is_enough_for_a_verdict() {
    Result result = test(3, "pause:leader@200ms+300ms,kill:all@1s+3s,pause:leader@3s+500ms");

    assertThat(result.out()).contains("missed its aim");
    assertThat(result.exitCode()).as("%s", result).isZero();
  }
}
