package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.InstalledTarget;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The scenarios of the page on what Ordeal has found. A change of the simulator can spoil them. */
@Tag("systems")
@Tag("nightly")
class FoundScenariosTests {
  static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("../../docs/found"))) {
      // Those of the subfolder need newer servers than Debian has.
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void it_still_fails_as_it_expects(Path file) throws Exception {
    Scenario scenario =
        ScenarioReader.read(Files.readString(file), Registry.load(), new SimEnvironment());

    if (scenario.plan().target() instanceof InstalledTarget installed) {
      Needs.check(
          Prerequisite.SERVERS,
          EnvironmentException.class,
          () -> new SimEnvironment().check(installed));
    }
    try (TrialSimulator simulator = new TrialSimulator()) {
      SimulatedTrial run = ScenarioTrial.run(scenario, simulator);

      assertThat(Failure.of(run))
          .as(run.verdict().reason())
          .get()
          .matches(scenario.expectedFailure().orElseThrow()::isShownBy);
    }
  }
}
