package dev.ordeal.search;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioVariants;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Optional;

/** Finds out whether a failure also happens in a cluster that keeps one version. */
record UpgradeComparison(Scenario scenario, Failure failure, TrialSimulator simulator) {
  private static final int TRIES = 8;

  /** Each version gets so many tries even after the deadline. */
  private static final int TRIES_LEAST = 2;

  /** Returns the answer in a sentence; empty if the target has no upgrade. */
  Optional<String> words(Deadline deadline) throws TrialException {
    Target old = scenario.plan().target();
    if (old.upgraded().isEmpty()
        || !SimEnvironment.runsJavaPrograms(old)
        || scenario.plan().nemesis().needs().contains(Capability.UPGRADE)) {
      return Optional.empty();
    }
    List<WalkStep> restarts =
        scenario.steps().stream().map(UpgradeComparison::withoutUpgrade).toList();
    Target next = old.upgraded().get();
    boolean upgrades = !restarts.equals(scenario.steps());
    Scenario plain = upgrades ? scenario.withSteps(restarts) : scenario;
    return Optional.of(
        "Without the upgrade, the old version %s%s."
            .formatted(
                upgrades ? tried(plain, deadline.share(0.5)) : "fails too",
                // A worker finds a target by its name and its settings.
                old.settings().equals(next.settings())
                    ? ""
                    : ", and the new version "
                        + tried(plain.with(plain.plan().with(next)), deadline)));
  }

  private static WalkStep withoutUpgrade(WalkStep step) {
    return step instanceof WalkStep.Operate operate && operate.changesVersion()
        ? new WalkStep.Operate(WalkStep.Procedure.RESTART, step.nodes())
        : step;
  }

  private String tried(Scenario plain, Deadline deadline) throws TrialException {
    int tries = 0;
    int passed = 0;
    int failedAsFound = 0;
    for (;
        tries < (deadline.hasPassed() ? TRIES_LEAST : TRIES)
            && !deadline.interrupted().getAsBoolean();
        tries++) {

      try {
        RunOutcome outcome = run(plain, tries);
        if (outcome.shows(failure)) {
          return "fails too";
        }
        // A failure that depends on timing would mostly pass with the upgrade too.
        failedAsFound += tries == 0 || run(scenario, tries).shows(failure) ? 1 : 0;
        passed +=
            outcome.run().filter(run -> run.verdict().status() == Verdict.Status.VALID).isPresent()
                ? 1
                : 0;
      } catch (TrialException e) {
        if (e.kind() == TrialException.Kind.INTERRUPTED) {
          throw e;
        }
        return "cannot be tried (" + e.getMessage() + ")";
      }
    }
    return "passes %s of %s tries (the scenario itself fails in %s)"
        .formatted(passed, tries, failedAsFound);
  }

  private RunOutcome run(Scenario lines, int number) throws TrialException {
    Scenario variant = ScenarioVariants.withSameTiming(lines, number, 1);
    return RunOutcome.unconfirmed(variant.plan(), RunOutcome.Runner.of(variant, simulator));
  }
}
