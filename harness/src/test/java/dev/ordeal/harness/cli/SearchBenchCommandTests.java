package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What {@code ordeal bench search} does before it runs anything. */
class SearchBenchCommandTests {
  @Test
  void a_pattern_selects_rows_in_any_case() {
    Result result = Result.of("bench", "search", "--list", "paxos m0[19]");

    assertThat(result.out().lines().map(line -> line.replaceAll(" +", " ")))
        .containsExactly(
            "target fails fixed symptom bugs", "paxos M01 none any", "paxos M09 none any");
  }

  @Test
  void a_measurement_of_nothing_is_refused() {
    Result noRow = Result.of("bench", "search", "no-such-row");
    Result noSeed = Result.of("bench", "search", "--seeds", "0");

    assertThat(noRow.exitCode()).isEqualTo(254);
    assertThat(noRow.err()).contains("no row matches 'no-such-row'");
    assertThat(noSeed.exitCode()).isEqualTo(254);
    assertThat(noSeed.err()).contains("--seeds: expected 1 or more, found 0");
  }
}
