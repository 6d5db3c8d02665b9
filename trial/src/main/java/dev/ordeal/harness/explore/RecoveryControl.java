package dev.ordeal.harness.explore;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.scenario.Scenario;
import dev.ordeal.harness.scenario.ScenarioTrial;
import dev.ordeal.harness.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs a stack without any fault, to show that its tests are fit to judge the trials of a search.
 * Thread-safe.
 */
final class RecoveryControl {
  private final List<WalkStep.WatchSuite> passed = new ArrayList<>();

  /** Runs a trial. If its control fails, that run takes its place. */
  SimulatedTrial run(TrialPlan plan, TrialSimulator simulator) throws TrialException {
    SimulatedTrial run = simulator.run(plan);
    Optional<RecoveryResult> result = RecoveryResult.in(run.history());
    if (result.isEmpty() || result.get().outcome().isUnfit()) {
      return run;
    }
    WalkStep.WatchSuite watch =
        result.get().outcome().isPass() ? WalkStep.WatchSuite.USUAL : result.get().control();
    return failed(watch, plan, simulator.reporting(shortcuts -> {})).orElse(run);
  }

  private synchronized Optional<SimulatedTrial> failed(
      WalkStep.WatchSuite watch, TrialPlan plan, TrialSimulator simulator) throws TrialException {
    if (passed.stream().noneMatch(each -> each.covers(watch))) {
      Scenario scenario =
          new Scenario(plan, List.of(), List.of(), Optional.empty())
              .withSteps(
                  passed.isEmpty() ? List.of(watch, new WalkStep.FailSuite()) : List.of(watch));
      SimulatedTrial control = ScenarioTrial.run(scenario, simulator);
      if (RecoveryResult.in(control.history())
          .filter(result -> result.outcome().isPass())
          .isEmpty()) {
        return Optional.of(control);
      }
      passed.add(watch);
    }
    return Optional.empty();
  }
}
