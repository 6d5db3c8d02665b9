package org.example.follower;

import static dev.ordeal.harness.target.Server.program;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.world.Service;
import dev.ordeal.harness.world.World;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.util.List;
import org.example.till.Lines;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a cut of 210 s, the next retry of TCP is 115 s away. No system is blamed for that. */
@Tag("java")
@Tag("nightly")
class BackOffTests {
  @Test
  void a_slow_node_is_not_left_behind() throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    Registry registry = Registry.including(FollowerTarget.class.getName());
    String walk = "wait 3s\ncut n2\nwait 210s\nback n2\nread n2";
    String timed =
        "at 0s n1 write k 1\nat 3s begin 1 partition n2 deaf to n1; n1 deaf to n2\nat 213s end 1";
    try (TrialSimulator simulator = new TrialSimulator()) {
      assertThat(List.of(walk, timed))
          .allSatisfy(steps -> {
            String text = "target follower\nworld backOff=true\nnodes 3\n" + steps;
            Scenario scenario = ScenarioReader.read(text, registry, new SimEnvironment());
            Verdict verdict = ScenarioTrial.run(scenario, simulator).verdict();

            assertThat(verdict.status()).as(verdict.reason()).isEqualTo(Verdict.Status.VALID);
          });
    }
  }

  @SimulationTest(seeds = 16, timeLimit = "30m")
  void a_simulation_test_need_not_wait_for_the_retry(World world) throws Exception {
    Service all = world.start("n", 2, program(Follower.class).port(Follower.PORT));
    Service follower = all.node(2);
    Thread.sleep(3_000);

    follower.cut();
    Thread.sleep(210_000);
    follower.rejoin();
    world.eventually(() -> assertServes(follower));

    follower.cut();
    Thread.sleep(210_000);
    world.heal();
    Thread.sleep(101_000);
    assertServes(follower);

    world.hold(follower, all.node(1));
    Thread.sleep(210_000);
    world.release(follower, all.node(1));
    Thread.sleep(101_000);
    assertServes(follower);
  }

  private static void assertServes(Service node) throws Exception {
    assertThat(Lines.ask(node.address(), "hello")).isEqualTo("hello");
  }
}
