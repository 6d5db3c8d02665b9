package dev.ordeal.harness.explore;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.environment.Shortcut;
import dev.ordeal.harness.scenario.RunOutcome;
import java.util.Set;
import java.util.stream.Collectors;

/** A run of a search, and the shortcuts that it has used. */
record Sample(Strategy.Choice trial, RunOutcome outcome, Set<Shortcut> used) {
  /**
   * The clients reuse their classes in every run after the first, which needs no check of its own.
   */
  Sample {
    if (!used.contains(Shortcut.KEPT_CLASSES)) {
      used =
          used.stream().filter(each -> each != Shortcut.REUSED_CLASSES).collect(Collectors.toSet());
    }
  }

  /** Returns whether a plan's world slows polling and reuses keys. */
  static boolean hasWorldShortcuts(TrialPlan plan) {
    return Boolean.TRUE.equals(plan.environment().settings().get(WorldSettings.SHORTCUTS));
  }

  boolean hasUsed(Shortcut shortcut) {
    return used.contains(shortcut);
  }

  boolean hasKeptClasses() {
    return hasUsed(Shortcut.KEPT_CLASSES) || hasUsed(Shortcut.CLIENT_CLASSES);
  }

  boolean isValid() {
    return outcome.isValid();
  }
}
