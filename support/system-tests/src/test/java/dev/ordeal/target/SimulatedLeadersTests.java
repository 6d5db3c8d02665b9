package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.history.Event;
import dev.ordeal.runner.SimulatedState;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real nodes are matched with simulated ones by who leads, so a look must not be early or late. */
@Tag("systems")
@Tag("nightly")
class SimulatedLeadersTests {
  @Test
  void a_look_before_the_kill_of_the_leader_still_finds_it() throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    Scenario scenario =
        ScenarioReader.read(
            "target zookeeper\nnodes 3\nkill n3", Registry.load(), new SimEnvironment());

    try (TrialSimulator simulator = new TrialSimulator()) {
      SimulatedTrial run = ScenarioTrial.run(scenario, simulator.keepingClasses());
      Event kill =
          run.history().events().stream().filter(Event::isNemesis).findFirst().orElseThrow();

      SimulatedState state =
          ScenarioTrial.lookBefore(
              scenario, run.begunAtNanos() + kill.time(), simulator.keepingClasses());

      assertThat(state.serving()).containsExactly("n1", "n2", "n3");
      assertThat(state.leaders()).hasSize(1);
    }
  }
}
