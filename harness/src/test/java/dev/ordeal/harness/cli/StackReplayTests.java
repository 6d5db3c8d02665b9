package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StackReplayTests {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'# A comment.' | 3",
        "'# When saved, 40 of 40 runs around it failed.' | 3",
        "'# When saved, 2 of 3 runs around it failed.' | 5",
        "'# When saved, 2 of 5 runs around it failed.' | 10",
        "'# When saved, 0 of 5 runs around it failed.' | 10"
      })
  void a_scenario_that_has_failed_only_now_and_then_needs_more_passes(String line, int runs) {
    assertThat(StackReplay.rechecksOf("kill api\n" + line + "\n")).isEqualTo(runs);
  }
}
