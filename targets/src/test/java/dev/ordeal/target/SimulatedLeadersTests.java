package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.ordeal.harness.environment.sim.SimEnvironment;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.scenario.ScenarioReader;
import dev.ordeal.harness.scenario.ScenarioTrial;
import dev.ordeal.simulator.SimulatorJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real nodes are matched with simulated ones by who leads, so that must never be an old answer. */
@Tag("slow")
@Tag("nightly")
class SimulatedLeadersTests {
  @Test
  void a_look_at_the_beginning_of_a_walk_names_the_leader() throws Exception {
    try {
      SimulatorJvm.find();
    } catch (IllegalStateException e) {
      abort(e.getMessage());
    }
    Scenario scenario =
        ScenarioReader.read(
            "target zookeeper\nnodes 3\nwait 1s", Registry.load(), new SimEnvironment());

    try (TrialSimulator simulator = new TrialSimulator()) {
      long begun = ScenarioTrial.run(scenario, simulator).begunAtNanos();

      assertThat(ScenarioTrial.look(scenario, begun + 1, simulator).leaders()).hasSize(1);
    }
  }
}
