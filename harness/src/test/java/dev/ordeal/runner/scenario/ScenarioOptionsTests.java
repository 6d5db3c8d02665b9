package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.runner.plan.TrialOption;
import dev.ordeal.runner.plan.TrialOptions;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.workload.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ScenarioOptionsTests {
  @Test
  void a_scenario_writes_every_option_that_its_lines_do_not_replace() throws Exception {
    Trial trial =
        Trial.named("scenario")
            .target(new PaxosTarget())
            .on(new SimEnvironment())
            .workload(Workloads.set())
            .nemesis("none")
            .nodes(4)
            .clients(9)
            .timeLimit(Duration.ofMillis(7_500))
            .clientTimeout(Duration.ofNanos(123_456_789))
            .set("partitions", 3)
            .set("plant", "M09")
            .seed(77);
    Scenario written = new Scenario(trial.plan(), List.of(), List.of(), Optional.empty());

    Scenario read =
        ScenarioReader.read(
            ScenarioText.of(written, List.of()), Registry.load(), new SimEnvironment());

    for (TrialOption<?> option : TrialOptions.ALL) {
      if (!List.of("interval", "rate", "check-timeout").contains(option.name())) {
        assertThat(option.text(read.plan()))
            .as(option.name())
            .isEqualTo(option.text(written.plan()));
      }
    }
  }
}
