package dev.ordeal.harness.scenario;

import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.runner.TrialSimulator;
import java.util.function.BooleanSupplier;

/**
 * Shrinks a timed scenario.
 *
 * @deprecated use {@link Shrinker}
 */
@Deprecated
public final class Shrinking {
  private Shrinking() {}

  /** Shrinks a simulated scenario that fails as it expects, in at most {@code runsMax} runs. */
  public static Scenario of(
      Scenario failing, int runsMax, BooleanSupplier enough, TrialSimulator simulator) {
    Failure expected =
        failing
            .expectedFailure()
            .orElseThrow(() -> new IllegalArgumentException("the scenario expects no failure"));
    Shrinker.Limits limits =
        new Shrinker.Limits(runsMax, enough, Runtime.getRuntime().availableProcessors());
    try {
      RunOutcome outcome = RunOutcome.of(failing.plan(), RunOutcome.Runner.of(failing, simulator));
      return outcome.shows(expected)
          ? Shrinker.run(
                  CandidateRunner.Failing.of(failing, outcome), limits, simulator, each -> {})
              .best()
              .scenario()
          : failing;
    } catch (TrialException cannotRun) {
      return failing;
    }
  }

  /** Does the same with a simulator of its own. */
  public static Scenario of(Scenario failing, int runsMax, BooleanSupplier enough) {
    try (TrialSimulator simulator = new TrialSimulator()) {
      return of(failing, runsMax, enough, simulator);
    }
  }
}
