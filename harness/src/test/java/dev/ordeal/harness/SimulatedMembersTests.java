package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.nemesis.Heal;
import dev.ordeal.report.Availability;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.testing.Rounds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes leave the simulated cluster and join it again, or lose their data and get it back. */
class SimulatedMembersTests {

  @TempDir private Path store;

  private TrialResult run(Target target, String faults, Heal heal, long seed)
      throws TrialException {
    return Trial.run(
        Trial.named("members")
            .target(target)
            .on(new SimEnvironment())
            .nemesis(faults)
            .heal(heal)
            .timeLimit(Duration.ofSeconds(40))
            .seed(seed)
            .store(store)
            .plan(),
        TrialListener.NONE);
  }

  @Test
  @Tag("store")
  void data_moves_away_from_a_node_that_leaves_and_back_when_it_joins() throws Exception {
    for (long seed = 1; seed <= Rounds.of(1, 2); seed++) {
      TrialResult result = run(new PaxosTarget(), "leave", Heal.ALL, seed);

      assertThat(result.verdict().status())
          .as("seed %d: %s", seed, result.verdict().reason())
          .isEqualTo(Verdict.Status.VALID);
      assertThat(Availability.of(result.history()).faults())
          .as("seed %d", seed)
          .isNotEmpty()
          .allSatisfy(fault -> {
            assertThat(fault.fault().installing().installed()).isTrue();
            assertThat(fault.fault().healing().installed()).isTrue();
          });
    }
  }

  @Test
  @Tag("store")
  void nodes_that_lost_their_data_get_it_back_one_after_another() throws Exception {
    for (long seed = 1; seed <= 2; seed++) {
      TrialResult result = run(new PaxosTarget(), "wipe", Heal.ALL, seed);

      assertThat(result.verdict().status())
          .as("seed %d: %s", seed, result.verdict().reason())
          .isEqualTo(Verdict.Status.VALID);
      assertThat(Availability.of(result.history()).faults())
          .as("seed %d", seed)
          .hasSizeGreaterThan(2)
          .allSatisfy(fault -> assertThat(fault.fault().healing().toString()).contains(", ready"));
    }
  }

  @Test
  void a_node_gets_its_data_back_although_its_clock_is_behind_its_last_start() throws Exception {
    Scenario scenario =
        ScenarioReader.read(
            """
            target paxos partitions=1
            world base="calm"
            nodes 3
            until 4s
            clients 2
            at 0.5s begin 1 clock {"kind":"wall","nodes":["n3"],"nanos":-10000000000,"ratePerMillion":0}
            at 1s begin 2 wipe n3
            at 1.5s end 2
            at 3.5s n1 write k0 16
            """,
            Registry.load(),
            new SimEnvironment());

    TrialResult result =
        Trial.run(
            scenario.plan().change().store(store).plan(), scenario.script(), TrialListener.NONE);

    assertThat(result.verdict().status())
        .as(result.verdict().reason())
        .isEqualTo(Verdict.Status.VALID);
  }

  @Test
  @Tag("store")
  void clients_get_right_answers_while_nodes_leave_amid_other_faults() throws Exception {
    for (long seed = 1; seed <= Rounds.of(1, 4); seed++) {
      TrialResult result = run(new PaxosTarget(), "leave,kill,partition,pause", Heal.ALL, seed);

      assertThat(result.verdict().status())
          .as("seed %d: %s", seed, result.verdict().reason())
          .isEqualTo(Verdict.Status.VALID);
    }
  }

  @Test
  void a_cluster_that_cannot_move_its_data_is_refused_in_one_line() {
    Target previous = new PaxosTarget().with(Map.of("format", 3));
    assertThatThrownBy(() -> run(previous, "leave", Heal.ALL, 1))
        .hasMessage(
            "nodes of format 3 cannot change their members, which 'leave' needs: use format=4");
    // The wiped node could never vote again, and the trial would blame it for that.
    assertThatThrownBy(() -> run(previous, "wipe", Heal.ALL, 1))
        .hasMessage(
            "nodes of format 3 cannot change their members, which 'wipe' needs: use format=4");
    assertThatThrownBy(() -> run(new PaxosTarget(), "leave", Heal.CORE, 1))
        .hasMessage(
            "the fault 'leave' moves data between nodes, so all must recover: use --heal all");
  }
}
