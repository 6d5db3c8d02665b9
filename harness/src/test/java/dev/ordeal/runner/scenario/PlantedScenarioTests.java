package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.PlantedBug;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.registry.Registry;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Scripted failures of planted bugs: each shows what it expects, and nothing without the bug. */
@Tag("search")
class PlantedScenarioTests {
  static List<PlantedBug> scripted() {
    return new PaxosTarget().plants().stream().filter(each -> each.scenario().isPresent()).toList();
  }

  @ParameterizedTest
  @MethodSource("scripted")
  void shows_the_bug_and_nothing_without_it(PlantedBug bug) throws Exception {
    String text = bug.scenario().orElseThrow();
    Scenario planted = read(text);
    Scenario right = read(text.replaceAll(" plant=\"[A-Z0-9]+\"", ""));

    assertThat(planted.plan().target().settings().changes()).containsEntry("plant", bug.id());
    assertThat(right.plan().target().settings().changes()).doesNotContainKey("plant");
    assertThat(failure(planted)).isNotEmpty().isEqualTo(planted.expected());
    assertThat(failure(right)).isEmpty();
  }

  /** The time of day alone loses a write that hybrid clocks keep, as the test above shows. */
  @Test
  void without_hybrid_clocks_a_wrong_time_of_day_loses_a_write() throws Exception {
    PlantedBug bug = scripted().stream().filter(each -> each.id().equals("M57")).findFirst().get();
    Scenario walls = read(bug.scenario().orElseThrow().replace("plant=\"M57\"", "stamps=\"wall\""));

    assertThat(walls.plan().target().settings().changes()).containsOnlyKeys("partitions", "stamps");
    assertThat(failure(walls)).isNotEmpty().isEqualTo(walls.expected());
  }

  private static Scenario read(String text) throws ScenarioException {
    return ScenarioReader.read(text, Registry.load(), new SimEnvironment());
  }

  private static Optional<String> failure(Scenario scenario) throws Exception {
    return Failure.of(SimulatedTrial.of(scenario.plan(), scenario.script())).map(Failure::kind);
  }
}
