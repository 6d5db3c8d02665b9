package dev.ordeal.harness.nightly;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.plan.TrialCommand;
import dev.ordeal.targetapi.yaml.FileException;

/**
 * A combination of the matrix: a trial without its seed.
 *
 * @param label its name for people: {@code paxos register kill:all sim}
 * @param plan the trial, with any seed
 */
public record Configuration(String label, TrialPlan plan) {

  /** Returns the label of a plan. */
  static String label(TrialPlan plan) {
    Object plant = plan.target().settings().changes().get("plant");
    return String.join(
        " ",
        plan.target().name() + (plant == null ? "" : "+" + plant),
        plan.workload().name(),
        plan.nemesis().text(),
        plan.environment().name());
  }

  /** Returns all options except the seed; two configurations with equal settings are the same. */
  String settings() {
    return TrialCommand.options(plan.change().seed(0).plan());
  }

  /**
   * Refuses a target that no machine can run, such as one with a misspelt version. What only this
   * machine lacks is left to the trials to report.
   */
  void checkTarget() {
    try {
      plan.environment().check(plan.target());
    } catch (EnvironmentException e) {
      if (e.kind() == EnvironmentException.Kind.REFUSED) {
        throw new FileException(label + ": " + e.getMessage(), e);
      }
    }
  }

  TrialPlan seeded(long seed) {
    return plan.change().seed(seed).plan();
  }
}
