package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.runner.Course;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Raft libraries elect a leader while a node is out. */
@Tag("systems")
class SimulatedElectionTests {
  @BeforeAll
  static void requireJdk() {
    Needs.jdk25(SimulatorJvm::find);
  }

  private static SimulatedTrial run(TrialSimulator simulator, String text) throws Exception {
    return ScenarioTrial.run(
        ScenarioReader.read(text, Registry.load(), new SimEnvironment()), simulator);
  }

  private static void assertValid(String text) throws Exception {
    try (TrialSimulator simulator = new TrialSimulator()) {
      Verdict verdict = run(simulator, text).verdict();

      assertThat(verdict.status()).as(verdict.reason()).isEqualTo(Verdict.Status.VALID);
    }
  }

  @Test
  void a_walk_awaits_the_election_that_follows_only_the_cut_of_the_leader() throws Exception {
    List<Long> simulatedSeconds = new ArrayList<>();
    try (TrialSimulator simulator = new TrialSimulator()) {
      for (String steps :
          List.of(
              "cut n1\nawait-election n2 n3",
              "cut n2\nawait-election n1 n3",
              "cut n3\nawait-election n1 n2")) {
        String text = "target microraft timeout=10\nnodes 3\n" + steps + "\nwait 0s";
        List<Course.Taken> taken = run(simulator.keepingClasses(), text).course().steps();
        long nanos = taken.get(2).atNanos() - taken.get(1).atNanos();
        simulatedSeconds.add(Duration.ofNanos(nanos).toSeconds());
      }
    }

    simulatedSeconds.sort(null);
    assertThat(simulatedSeconds.get(0)).isBetween(8L, 15L);
    assertThat(simulatedSeconds.subList(1, 3)).containsExactly(30L, 30L);
  }

  /** The only thread that sends for n2 must not spend all its time on connecting to n1. */
  @Test
  @Tag("nightly")
  void jgroups_raft_serves_at_a_node_whose_request_went_to_a_lost_leader() throws Exception {
    assertValid(
        """
        target jgroups-raft reads="get"
        workload register keys=1 ops-per-key=1
        world interleaving="priorities"
        nodes 3
        clients 6
        client-timeout 6s
        seed 781330160
        cut n1
        read n2
        """);
  }

  @Test
  @Tag("nightly")
  void an_older_sofa_jraft_elects_a_leader_although_a_node_refuses_connections() throws Exception {
    assertValid(
        """
        target sofa-jraft version="1.4.0"
        workload register keys=1 ops-per-key=1
        nodes 3
        clients 6
        client-timeout 6s
        seed 165698733
        kill n3 n1
        slow-disk n3 1.6s
        back n3
        read n3
        """);
  }
}
