package dev.ordeal.target.hazelcast;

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
class HazelcastTargetTests {

  @Tag("systems")
  @OrdealTrial
  void stays_linearizable_when_members_are_cut_off(Trial trial) throws Exception {
    TrialResult result =
        trial
            .target(new HazelcastTarget())
            .on(local())
            .nodes(3)
            .workload(register())
            .nemesis("partition")
            .timeLimit(Duration.ofSeconds(20))
            .run();

    assertThat(result)
        .isLinearizable()
        .history()
        .hasFault("partition")
        .hasOperation("read", Call.Outcome.OK)
        .hasOperation("write", Call.Outcome.OK)
        .hasOperation("cas", Call.Outcome.OK);
  }

  @Test
  void the_command_line_finds_it_and_refuses_versions_without_a_free_cp_subsystem() {
    assertThat(Registry.load().target("hazelcast")).isInstanceOf(HazelcastTarget.class);
    assertThatThrownBy(() -> new HazelcastTarget().with(Map.of("version", "5.4.0")))
        .hasMessage("version: expected a version from 5.0 to 5.3, such as 5.3.8, found '5.4.0'");
  }
}
