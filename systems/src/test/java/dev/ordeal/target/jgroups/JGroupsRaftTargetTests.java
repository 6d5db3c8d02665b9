package dev.ordeal.target.jgroups;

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
class JGroupsRaftTargetTests {

  @Tag("systems")
  @OrdealTrial
  void stays_linearizable_when_leaders_are_killed_and_cut_off(Trial trial) throws Exception {
    TrialResult result =
        trial
            .target(new JGroupsRaftTarget())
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
        .hasOperation("write", Call.Outcome.OK);
  }

  @Test
  void read_only_commands_are_refused_and_never_drawn_in_versions_without_them() {
    JGroupsRaftTarget old =
        (JGroupsRaftTarget) new JGroupsRaftTarget().with(Map.of("version", "1.1.1.Final"));

    assertThatThrownBy(() -> old.with(Map.of("reads", "get")))
        .hasMessage("reads=get needs jgroups-raft 1.1.2 or newer, found 1.1.1.Final");
    assertThat(old.variations()).noneMatch(each -> each.values().contains(JGroupsReads.GET));
    assertThat(new JGroupsRaftTarget().variations())
        .anyMatch(each -> each.values().contains(JGroupsReads.GET));
  }

  @Test
  void the_command_line_finds_it_and_refuses_what_is_no_version() {
    assertThat(Registry.load().target("jgroups-raft")).isInstanceOf(JGroupsRaftTarget.class);
    assertThatThrownBy(() -> new JGroupsRaftTarget().with(Map.of("version", "newest")))
        .hasMessage("version: expected a version such as 1.1.4.Final, found 'newest'");
  }
}
