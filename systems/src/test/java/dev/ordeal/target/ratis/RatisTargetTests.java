package dev.ordeal.target.ratis;

import static dev.ordeal.harness.Environments.local;
import static dev.ordeal.harness.assertj.OrdealAssertions.assertThat;
import static dev.ordeal.workload.Workloads.register;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.junit.OrdealTrial;
import dev.ordeal.history.Call;
import dev.ordeal.runner.registry.Registry;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Real clusters on this machine. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the environment local needs Linux")
class RatisTargetTests {

  @Tag("systems")
  @OrdealTrial
  void stays_linearizable_when_leaders_are_killed(Trial trial) throws Exception {
    TrialResult result =
        trial
            .target(new RatisTarget().with(Map.of("timeout", 1_000)))
            .on(local())
            .nodes(3)
            .workload(register())
            .nemesis("kill:leader")
            .timeLimit(Duration.ofSeconds(10))
            .run();

    assertThat(result)
        .isLinearizable()
        .history()
        .hasFault("kill")
        .hasOperation("read", Call.Outcome.OK)
        .hasOperation("write", Call.Outcome.OK);
  }

  @Test
  void the_command_line_finds_it_and_refuses_what_is_no_version() {
    assertThat(Registry.load().target("ratis")).isInstanceOf(RatisTarget.class);
    assertThatThrownBy(() -> new RatisTarget().with(Map.of("version", "newest")))
        .hasMessage("version: expected a version such as 3.3.0, found 'newest'");
  }
}
