package dev.ordeal.harness.runner;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.nemesis.Heal;
import dev.ordeal.nemesis.Schedule;
import dev.ordeal.workload.Generators;
import dev.ordeal.workload.TimedOperation;
import dev.ordeal.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The operations and faults of a trial.
 *
 * @param workload the operations and their checker
 * @param schedule the faults and their times
 * @param heal which nodes recover at the end
 */
public record TrialScript(Workload workload, Schedule schedule, Heal heal) {
  /** Separates the draw of the core from those of workload and nemesis, which share the seed. */
  private static final long CORE = 0x636f_7265L;

  /** Draws the script from the plan's seed. */
  public static TrialScript of(TrialPlan plan) {
    SplittableRandom seeds = new SplittableRandom(plan.seed());
    Workload workload = workload(plan, seeds.split());
    long seed = seeds.split().nextLong();
    return new TrialScript(
        workload, SingleNode.nemesis(plan).draw(seed, plan.interval()), heal(plan));
  }

  /** Returns which nodes recover at the end, drawn from the seed if the plan leaves it open. */
  public static Heal heal(TrialPlan plan) {
    if (!plan.heal().isDrawn()) {
      return plan.heal();
    }
    return plan.heal()
        .drawn(
            plan.nodeNames(),
            plan.target().groups(plan.nodeNames()),
            new SplittableRandom(plan.seed() ^ CORE));
  }

  /**
   * Returns a script with these operations and faults; only the final phase and the checker come
   * from the plan.
   */
  public static TrialScript scripted(
      TrialPlan plan, List<TimedOperation> operations, Schedule schedule) {
    Workload drawn = of(plan).workload();
    // A script may have few operations and still prove what it was written for.
    Workload scripted = drawn.withGenerator(Generators.script(operations)).withEvidence(Map.of());
    return new TrialScript(scripted, schedule, heal(plan));
  }

  private static Workload workload(TrialPlan plan, SplittableRandom seeds) {
    Workload drawn = plan.workload().draw(seeds.nextLong());
    return drawn.withGenerator(
        Generators.stagger(plan.rate(), seeds.nextLong(), drawn.generator()));
  }
}
