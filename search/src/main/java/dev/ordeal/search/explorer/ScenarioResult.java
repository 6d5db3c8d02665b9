package dev.ordeal.search.explorer;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.PlantedBug;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The result of the scenario that comes with a planted bug, for bugs that random seeds rarely find.
 *
 * @param failure how the trial failed
 * @param catcher which check detected the failure
 * @param kept the stored run with the scenario
 */
public record ScenarioResult(Failure failure, Finding.Catcher catcher, FailureStore.Kept kept) {

  /**
   * Runs the scenario of a bug, if it has one.
   *
   * @param registry looks up the target named by the scenario
   * @return empty if the bug has no scenario, or if the scenario does not fail as expected
   * @throws TrialException if the harness failed
   * @throws IOException if the run cannot be stored
   */
  static Optional<ScenarioResult> of(
      PlantedBug bug, Registry registry, Path store, TrialSimulator simulator)
      throws TrialException, IOException {
    if (bug.scenario().isEmpty()) {
      return Optional.empty();
    }
    String text = bug.scenario().get();
    Scenario scenario = read(bug, text, registry);
    SimulatedTrial run = ScenarioTrial.run(scenario, simulator);
    Optional<Failure> failure = Failure.of(run);
    if (failure.isEmpty() || !scenario.expected().equals(failure.map(Failure::kind))) {
      return Optional.empty();
    }
    TrialPlan plan =
        scenario
            .plan()
            .change()
            .name(ExplorationSpace.runs(Optional.of(bug.id())))
            .store(store)
            .plan();
    TrialResult result = ScenarioTrial.store(scenario.with(plan), simulator, TrialListener.NONE);
    result.run().write(result.run().path().resolve(FailureStore.SCENARIO), text);
    return Optional.of(
        new ScenarioResult(
            failure.get(),
            Finding.Catcher.of(run),
            new FailureStore.Kept(result.run().path(), Optional.of(scenario))));
  }

  private static Scenario read(PlantedBug bug, String text, Registry registry) {
    try {
      return ScenarioReader.read(text, registry, new SimEnvironment());
    } catch (ScenarioException e) {
      throw new IllegalStateException("invalid scenario of " + bug.id(), e);
    }
  }
}
