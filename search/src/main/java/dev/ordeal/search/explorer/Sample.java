package dev.ordeal.search.explorer;

import dev.ordeal.environments.Shortcut;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.scenario.RunOutcome;
import java.util.HashSet;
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

  boolean hasUsed(Shortcut shortcut) {
    return used.contains(shortcut);
  }

  boolean took(SearchShortcut shortcut) {
    return hasUsed(shortcut.reported)
        || (shortcut == SearchShortcut.KEPT_CLASSES && hasUsed(Shortcut.CLIENT_CLASSES));
  }

  boolean isValid() {
    return outcome.isValid();
  }

  /** Returns it without the shortcuts that another plan turns off. */
  Sample under(TrialPlan plan) {
    Set<Shortcut> left = new HashSet<>(used);
    SearchShortcut.allowedBy(outcome.plan()).stream()
        .filter(each -> !each.isIn(plan))
        .forEach(each -> left.remove(each.reported));
    return new Sample(trial, outcome, left);
  }
}
