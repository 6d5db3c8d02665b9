package dev.ordeal.harness.nightly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ShardVariablesTests {

  @Test
  void each_scheduler_names_the_shard() {
    assertThat(ShardVariables.parse("auto", Map.of("CI_NODE_INDEX", "3", "CI_NODE_TOTAL", "16")))
        .isEqualTo(new Shard(3, 16));
    assertThat(
            ShardVariables.parse(
                "auto", Map.of("CIRCLE_NODE_INDEX", "0", "CIRCLE_NODE_TOTAL", "4")))
        .isEqualTo(new Shard(1, 4));
    assertThat(
            ShardVariables.parse(
                "auto", Map.of("BUILDKITE_PARALLEL_JOB", "3", "BUILDKITE_PARALLEL_JOB_COUNT", "4")))
        .isEqualTo(new Shard(4, 4));
    assertThat(
            ShardVariables.parse(
                "auto",
                Map.of(
                    "SLURM_ARRAY_TASK_ID", "12",
                    "SLURM_ARRAY_TASK_MIN", "10",
                    "SLURM_ARRAY_TASK_COUNT", "5")))
        .isEqualTo(new Shard(3, 5));
    assertThat(ShardVariables.parse("auto/8", Map.of("JOB_COMPLETION_INDEX", "7")))
        .isEqualTo(new Shard(8, 8));
  }

  @Test
  void numbers_need_no_variables() {
    assertThat(ShardVariables.parse("3/16", Map.of("CI_NODE_INDEX", "1")))
        .isEqualTo(new Shard(3, 16));
  }

  @Test
  void says_what_is_missing() {
    assertThatThrownBy(() -> ShardVariables.parse("auto", Map.of()))
        .hasMessageStartingWith("no shard without one of the variables CI_NODE_INDEX, ");
    assertThatThrownBy(() -> ShardVariables.parse("auto", Map.of("JOB_COMPLETION_INDEX", "0")))
        .hasMessage("JOB_COMPLETION_INDEX does not tell the number of machines: use auto/N");
    assertThatThrownBy(() -> ShardVariables.parse("auto/x", Map.of("JOB_COMPLETION_INDEX", "0")))
        .hasMessage("expected numbers, found JOB_COMPLETION_INDEX=0 and 'x' machines");
    assertThatThrownBy(() -> ShardVariables.parse("auto/4", Map.of("JOB_COMPLETION_INDEX", "4")))
        .hasMessageStartingWith("no shard 5 of 4");
  }
}
