package dev.ordeal.harness.runner;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.drive.commands.CommandWorkload;
import dev.ordeal.harness.drive.commands.RecoveryCheck;
import dev.ordeal.harness.environment.Deployment;
import dev.ordeal.harness.walk.RecoveryTrials;
import dev.ordeal.harness.walk.Walk;
import dev.ordeal.harness.walk.WalkText;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Drives a trial that ordinary tests judge: they must pass before its faults, and again after them.
 */
final class SuiteDriver implements Driver {
  private final TrialPlan plan;
  private final TrialScript script;
  private final Optional<WalkDriver> walking;
  private Optional<RecoveryCheck> check = Optional.empty();

  SuiteDriver(TrialPlan plan, TrialScript script, Deployment deployment) {
    this.plan = plan;
    this.script = script;
    this.walking = script.walk().map(walk -> new WalkDriver(walk, deployment.cluster().nodes()));
  }

  /** Returns the trial of the recovery table that a walk names, or else one that the seed draws. */
  static Walk walk(TrialPlan plan, WalkText text) {
    RecoveryTrials trials = RecoveryTrials.of(plan.target(), text.faults());

    int number =
        text.cell().orElseGet(() -> new SplittableRandom(plan.seed()).nextInt(Integer.MAX_VALUE));
    return trials.walk(
        number, plan.seed(), plan.workload().settings().get(CommandWorkload.RECOVERY_LIMIT));
  }

  @Override
  public void start(RunningTrial trial, Runnable heal, Runnable end) {
    RecoveryCheck tests = new RecoveryCheck(trial, plan.workload().settings(), end);
    check = Optional.of(tests);
    tests.before(
        () -> {
          if (walking.isPresent()) {
            // The final phase would wait for the nodes, and so hide how long the recovery takes.
            walking
                .get()
                .start(trial, script.walk().orElseThrow(), Optional.of(tests), tests::after, end);
          } else {
            trial.nemesis().begin(script.schedule());
            trial
                .scheduler()
                .schedule(
                    Math.max(
                        trial.scheduler().now(),
                        trial.recorder().schedulerTime(trial.limitNanos())),
                    heal);
          }
        });
  }

  @Override
  public void stop() {
    walking.ifPresent(WalkDriver::stop);
  }

  @Override
  public void conclude(RunningTrial trial, Runnable end) {
    check.orElseThrow().after();
  }

  @Override
  public Result result() {
    return walking.map(WalkDriver::result).orElse(Result.NONE);
  }

  @Override
  public boolean followsEvents() {
    return true;
  }

  @Override
  public boolean hear(ProgramEvent event) {
    return walking.isPresent() && walking.get().hear(event);
  }
}
