package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.TimedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.example.standby.StandbyTarget;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("search")
class ShrinkingTests {

  private static TrialPlan plan(long seed) {
    Target target = new PaxosTarget().with(Map.of("partitions", 2, "plant", "M09"));
    return Trial.named("register")
        .target(target)
        .on(new SimEnvironment())
        .nodes(3)
        .nemesis("kill,partition")
        .workload(new RegisterWorkload().keys(2))
        .interval(Duration.ofMillis(1500))
        .timeLimit(Duration.ofSeconds(30))
        .seed(seed)
        .plan();
  }

  private static Scenario firstFailing() throws Exception {
    for (long seed = 1; seed < 100; seed++) {
      SimulatedTrial run = SimulatedTrial.of(plan(seed));
      Optional<Failure> failure = Failure.of(run);
      if (failure.isPresent()) {
        return Scenario.of(plan(seed), run.history(), failure.map(Failure::kind));
      }
    }
    throw new AssertionError("no seed showed the bug");
  }

  @Test
  void what_is_left_shows_the_same_failure_and_needs_all_that_is_left() throws Exception {
    Scenario failing = firstFailing();

    Scenario shrunk;
    try (TrialSimulator simulator = new TrialSimulator()) {
      RunOutcome outcome = RunOutcome.of(failing.plan(), RunOutcome.Runner.of(failing, simulator));
      shrunk =
          Shrinker.run(
                  CandidateRunner.Failing.of(failing, outcome),
                  new Shrinker.Limits(3_000, () -> false, 2),
                  simulator,
                  each -> {})
              .best()
              .scenario();
    }

    assertThat(failure(shrunk)).isEqualTo(failing.expected());
    assertThat(shrunk.length()).isLessThanOrEqualTo(8);
    for (int i = 0; i < shrunk.operations().size(); i++) {
      List<TimedOperation> fewer = new ArrayList<>(shrunk.operations());
      fewer.remove(i);
      assertThat(failure(shrunk.with(fewer, shrunk.injections()))).isNotEqualTo(failing.expected());
    }
  }

  private static Optional<String> failure(Scenario scenario) throws Exception {
    return Failure.of(SimulatedTrial.of(scenario.plan(), scenario.script())).map(Failure::kind);
  }

  @Test
  void a_lost_write_does_not_shrink_to_a_stale_read() throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    String text =
        "target standby hot=true\nnodes 3\nat 1s: n1 write lost 1\n"
            + "at 2s: n1 read lost\nat 3s: n2 read lost\nat 4s: n3 read lost\n".repeat(2);
    Scenario whole =
        ScenarioReader.read(
            text, Registry.including(StandbyTarget.class.getName()), new SimEnvironment());
    try (TrialSimulator simulator = new TrialSimulator()) {
      RunOutcome failed = RunOutcome.of(whole.plan(), RunOutcome.Runner.of(whole, simulator));

      Shrinker.Shrunk shrunk =
          Shrinker.shrink(
                  failed,
                  new Shrinker.Limits(30, () -> false, 1),
                  simulator.keepingClasses(),
                  simulator,
                  each -> {})
              .orElseThrow();

      assertThat(failed.failure().orElseThrow().name()).isEqualTo("lost write");
      assertThat(shrunk.failure().name()).isEqualTo("lost write");
      assertThat(shrunk.scenario().length()).isLessThan(whole.length());
    }
  }
}
