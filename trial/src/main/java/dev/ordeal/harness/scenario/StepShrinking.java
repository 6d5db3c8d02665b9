package dev.ordeal.harness.scenario;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.runner.SimulatedTrial;
import dev.ordeal.harness.runner.TrialSimulator;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Shrinks a walk.
 *
 * @deprecated use {@link Shrinker}
 */
@Deprecated
public final class StepShrinking {
  private StepShrinking() {}

  /** Returns scenarios that fail as the walk did, each simpler than the one before. */
  public static List<Scenario> of(
      TrialPlan plan, SimulatedTrial failed, BooleanSupplier enough, TrialSimulator simulator) {
    RunOutcome outcome = RunOutcome.of(plan, failed);
    Shrinker.Limits limits = new Shrinker.Limits(Integer.MAX_VALUE, enough, 1);
    return Shrinker.run(
            CandidateRunner.Failing.of(outcome.scenario(), outcome), limits, simulator, each -> {})
        .failing();
  }
}
