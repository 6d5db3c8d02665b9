package org.example.store;

import static dev.ordeal.harness.Environments.local;
import static dev.ordeal.harness.Environments.sim;
import static dev.ordeal.harness.assertj.OrdealAssertions.assertThat;
import static dev.ordeal.workload.Workloads.register;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Counterexample;
import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.junit.OrdealTrial;
import dev.ordeal.history.Call;
import java.time.Duration;
import java.util.Map;

class StoreTests {
  @OrdealTrial
  void stays_linearizable_when_nodes_are_cut_off_killed_and_paused(Trial trial) throws Exception {
    TrialResult result =
        trial
            .target(new StoreTarget())
            .on(local())
            .nodes(3)
            .workload(register())
            .nemesis("partition,kill,pause")
            .timeLimit(Duration.ofSeconds(15))
            .run();

    assertThat(result)
        .isLinearizable()
        .history()
        .hasAtLeastOperations(500)
        .hasOperation("cas", Call.Outcome.OK);
  }

  @OrdealTrial
  void stays_linearizable_in_the_simulation(Trial trial) throws Exception {
    TrialResult result =
        trial
            .target(new StoreTarget())
            .on(sim())
            .nodes(3)
            .workload(register())
            .nemesis("partition,restarts,power")
            .timeLimit(Duration.ofSeconds(30))
            .seed(1)
            .run();

    assertThat(result).isLinearizable().history().hasFault("partition");
  }

  @OrdealTrial(verdict = Verdict.Status.INVALID)
  void reading_anywhere_returns_what_was_overwritten(Trial trial) throws Exception {
    TrialResult result =
        trial
            .target(new StoreTarget().with(Map.of("reads", "anywhere")))
            .on(local())
            .nodes(3)
            .workload(register())
            .nemesis("partition")
            .timeLimit(Duration.ofSeconds(10))
            .run();

    assertThat(result).isNotLinearizable();
    Counterexample proof = ((Verdict.Invalid) result.verdict()).counterexample();
    assertThat(proof.words()).contains(" read ");
  }
}
