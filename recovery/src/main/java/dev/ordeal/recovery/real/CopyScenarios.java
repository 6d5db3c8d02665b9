package dev.ordeal.recovery.real;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.recovery.table.Command;
import dev.ordeal.recovery.table.Job;
import dev.ordeal.recovery.table.Setup;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.WorkloadPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Makes the scenarios of a search's copies.
 *
 * @param origin the command of the search
 */
public record CopyScenarios(WorkloadPlan workload, Path store, String origin) {
  Scenario of(Setup setup, List<WalkStep> steps) {
    TrialPlan plan =
        Trial.named("table")
            .target(setup.stack())
            .on(new SimEnvironment())
            .workload(
                workload.with(workload.settings().with(CommandWorkload.TRAFFIC, setup.traffic())))
            .seed(1)
            .store(store)
            .origin(origin)
            .plan();
    return new Scenario(plan, List.of(), List.of(), Optional.empty()).withSteps(steps);
  }

  /** Returns the scenario with which a copy is launched. It takes only some of those steps. */
  public Scenario of(Command.Launch launch) {
    return of(launch.setup(), launch.firstStart().map(Job::steps).orElse(launch.faults()));
  }

  /**
   * Returns the scenario that repeats a trial.
   *
   * @param hasRequests whether requests are repeated. If not, a run of the tests takes their place
   */
  public Scenario of(Setup setup, Job.Trial trial, boolean hasRequests) {
    Scenario usual = of(setup, trial.steps());
    return trial.sparesTests() && !hasRequests
        ? RealTrial.withTraffic(usual, TrafficMode.OFF)
        : usual;
  }
}
