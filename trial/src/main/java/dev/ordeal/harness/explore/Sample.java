package dev.ordeal.harness.explore;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.scenario.RunOutcome;

/** A run of a search, which may have taken shortcuts. */
record Sample(Strategy.Choice trial, RunOutcome outcome, Classes classes) {
  /** The classes of its Java programs. */
  enum Classes {
    NEW,
    /** Kept for later processes, though no earlier one had used them. */
    KEPT,
    REUSED
  }

  /** Returns whether a plan's world slows polling and reuses keys. */
  static boolean hasWorldShortcuts(TrialPlan plan) {
    return Boolean.TRUE.equals(plan.environment().settings().get(WorldSettings.SHORTCUTS));
  }

  boolean tookShortcuts() {
    return classes != Classes.NEW || hasWorldShortcuts(outcome.plan());
  }

  boolean isValid() {
    return outcome.run().filter(run -> run.verdict().status() == Verdict.Status.VALID).isPresent();
  }
}
