package dev.ordeal.target.zookeeper;

import static dev.ordeal.harness.Environments.local;
import static dev.ordeal.harness.assertj.OrdealAssertions.assertThat;
import static dev.ordeal.workload.Workloads.register;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.junit.OrdealTrial;
import dev.ordeal.history.Call;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.workload.SetWorkload;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Real ensembles on this machine. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the environment local needs Linux")
class ZooKeeperTargetTests {

  @Tag("systems")
  @OrdealTrial
  @Tag("nightly")
  void stays_linearizable_when_leaders_are_killed_and_cut_off(Trial trial) throws Exception {
    TrialResult result =
        trial
            .target(new ZooKeeperTarget())
            .on(local())
            .nodes(3)
            .workload(register())
            .nemesis("partition:leader@3s+3s,kill:leader@9s+3s")
            .timeLimit(Duration.ofSeconds(15))
            .run();

    assertThat(result)
        .isLinearizable()
        .history()
        .hasFault("kill")
        .hasFault("partition")
        .hasOperation("read", Call.Outcome.OK)
        .hasOperation("write", Call.Outcome.OK)
        .hasOperation("cas", Call.Outcome.OK);
  }

  @Tag("nightly")
  @Tag("systems")
  @OrdealTrial
  void keeps_every_element_of_a_set_when_servers_are_killed(Trial trial) throws Exception {
    TrialResult result =
        trial
            .target(new ZooKeeperTarget())
            .on(local())
            .nodes(3)
            .workload(new SetWorkload())
            .nemesis("kill")
            .timeLimit(Duration.ofSeconds(10))
            .run();

    assertThat(result).isValid().history().hasFault("kill").hasOperation("add", Call.Outcome.OK);
  }

  @Test
  void versions_that_partitions_would_not_reach_are_refused() {
    Trial old =
        Trial.named("old")
            .target(new ZooKeeperTarget().with(Map.of("version", "3.8.1")))
            .on(local())
            .workload(register());

    assertThatThrownBy(old::run)
        .isInstanceOf(TrialException.class)
        .hasMessageContaining("Use version 3.8.2 or newer, or --on docker");
  }

  @Test
  void the_command_line_finds_it_and_refuses_what_is_no_version() {
    assertThat(Registry.load().target("zookeeper")).isInstanceOf(ZooKeeperTarget.class);
    assertThatThrownBy(() -> new ZooKeeperTarget().with(Map.of("version", "newest")))
        .hasMessage("version: expected a version such as 3.9.4, found 'newest'");
  }
}
