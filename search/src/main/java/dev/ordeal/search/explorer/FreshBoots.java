package dev.ordeal.search.explorer;

import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.harness.TrialPlan;
import java.util.Map;

/**
 * Decides which trials of a search boot their containers afresh, and which start from kept disks.
 */
public final class FreshBoots {
  /** Some trials boot afresh, so that races of a first start can still show. */
  private static final int ONE_IN = 10;

  private FreshBoots() {}

  /** Returns whether the trial with this number boots afresh. Trial 0 does. */
  public static boolean include(long number) {
    return number % ONE_IN == 0;
  }

  /** Gives a trial of a Compose file kept disks, unless it boots afresh or the user has decided. */
  static TrialPlan applyTo(TrialPlan plan, SeedPath path, ExplorationSpace space) {
    boolean keeps =
        canKeepDisks(plan)
            && SearchShortcut.WORLD.isIn(plan)
            && !space.world().containsKey(ProgramWorld.KEPT_DISKS)
            && path.kind() != SeedPath.Kind.PROBE
            && !include(
                path.kind() == SeedPath.Kind.CELL ? RecoveryStrategy.number(path) : path.seed());
    return keeps ? withKeptDisks(plan, true) : plan;
  }

  static boolean canKeepDisks(TrialPlan plan) {
    return ComposeTarget.of(plan.target()).isPresent();
  }

  public static TrialPlan withKeptDisks(TrialPlan plan, boolean keeps) {
    return plan.with(plan.environment().with(Map.of(ProgramWorld.KEPT_DISKS, keeps)));
  }

  public static boolean hasKeptDisks(TrialPlan plan) {
    return Boolean.TRUE.equals(plan.environment().settings().get(ProgramWorld.KEPT_DISKS));
  }
}
