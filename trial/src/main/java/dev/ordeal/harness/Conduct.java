package dev.ordeal.harness;

import dev.ordeal.harness.runner.TrialScript;
import dev.ordeal.nemesis.Heal;
import dev.ordeal.nemesis.Schedule;
import dev.ordeal.workload.TimedOperation;
import dev.ordeal.workload.Workload;
import java.util.List;

/**
 * The operations and faults of a trial.
 *
 * @deprecated use {@link TrialScript}
 */
@Deprecated
public record Conduct(Workload workload, Schedule schedule, Heal heal) {

  /** Draws all of it from the plan's seed. */
  public static Conduct of(TrialPlan plan) {
    return from(TrialScript.of(plan));
  }

  /** Returns which nodes recover at the end. */
  public static Heal heal(TrialPlan plan) {
    return TrialScript.heal(plan);
  }

  /** Has these operations and faults; only the final phase and the checker come from the plan. */
  public static Conduct scripted(
      TrialPlan plan, List<TimedOperation> operations, Schedule schedule) {
    return from(TrialScript.scripted(plan, operations, schedule));
  }

  private static Conduct from(TrialScript script) {
    return new Conduct(script.workload(), script.schedule(), script.heal());
  }
}
