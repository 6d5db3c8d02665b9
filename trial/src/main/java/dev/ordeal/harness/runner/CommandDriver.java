package dev.ordeal.harness.runner;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.drive.commands.CommandDraw;
import dev.ordeal.harness.drive.commands.CommandRunner;
import dev.ordeal.harness.drive.commands.CommandWalk;
import dev.ordeal.harness.drive.commands.CommandWorkload;
import dev.ordeal.harness.drive.commands.SdkOutput;
import dev.ordeal.harness.drive.commands.StepRunner;
import dev.ordeal.harness.drive.commands.TestContainers;
import dev.ordeal.harness.environment.Containers;
import dev.ordeal.harness.environment.Deployment;
import dev.ordeal.harness.walk.CommandLines;
import dev.ordeal.harness.walk.Walk;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Drives a trial of test commands: as steps of a walk, or beside a schedule of faults. */
final class CommandDriver implements Driver {
  /** Beside a schedule, a command starts every 50 to 800 ms. */
  private static final int PAUSE_LENGTHS = 5;

  private final TrialPlan plan;
  private final TrialScript script;
  private final SdkOutput sdk;
  private final Optional<WalkDriver> walking;
  private Optional<CommandRunner> runner = Optional.empty();
  private Runnable chooseLast = () -> {};
  private boolean isStopped;

  CommandDriver(TrialPlan plan, TrialScript script, Deployment deployment) {
    this.plan = plan;
    this.script = script;
    this.sdk = new SdkOutput(new TestContainers((Containers) deployment));
    this.walking = script.walk().map(walk -> new WalkDriver(walk, deployment.cluster().nodes()));
  }

  @Override
  public void awaitSetup(Scheduler scheduler, Consumer<String> notice, Runnable then) {
    Duration limit = plan.workload().settings().get(CommandWorkload.SETUP_LIMIT);
    notice.accept("waiting up to " + Durations.text(limit) + " for setup_complete");
    sdk.awaitSetup(scheduler, scheduler.now() + limit.toNanos(), then);
  }

  @Override
  public void start(RunningTrial trial, Runnable heal, Runnable end) {
    CommandRunner commands = new CommandRunner(trial, sdk, end);
    runner = Optional.of(commands);
    Optional<StepRunner> steps =
        Optional.of((step, then) -> commands.take((WalkStep.Run) step, then));
    if (walking.isEmpty()) {
      commands.begin(
          List.of(),
          plan.seed(),
          draw -> {
            chooseLast = () -> draw.last().ifPresent(last -> commands.take(last, () -> {}));
            keepStarting(trial, commands, draw);
            trial.nemesis().begin(script.schedule());
            trial.scheduler().schedule(trial.recorder().schedulerTime(trial.limitNanos()), heal);
          });
    } else if (script.walk().orElseThrow() instanceof Walk.Listed listed) {
      commands.begin(
          CommandLines.commands(listed.steps()),
          plan.seed(),
          draw -> walking.get().start(trial, listed, steps, heal, end));
    } else {
      commands.begin(
          List.of(),
          plan.seed(),
          draw ->
              walking
                  .get()
                  .start(
                      trial, new CommandWalk(script.walk().orElseThrow(), draw), steps, heal, end));
    }
  }

  private void keepStarting(RunningTrial trial, CommandRunner commands, CommandDraw draw) {
    if (!isStopped) {
      draw.next(trial.deployment().cluster().nodes(), false)
          .ifPresent(step -> commands.take(step, () -> {}));
      trial
          .scheduler()
          .schedule(
              trial.scheduler().now() + draw.pauseNanos(PAUSE_LENGTHS),
              () -> keepStarting(trial, commands, draw));
    }
  }

  @Override
  public void stop() {
    isStopped = true;
    walking.ifPresent(WalkDriver::stop);
  }

  @Override
  public void conclude(RunningTrial trial, Runnable end) {
    if (trial.stalls().failure().isPresent()) {
      end.run(); // The last command would only fail because of that.
    } else {
      chooseLast.run();
      runner.orElseThrow().finish();
    }
  }

  @Override
  public Result result() {
    Result walked = walking.map(WalkDriver::result).orElse(Result.NONE);
    List<String> remarks = new ArrayList<>(walked.remarks());
    runner.map(CommandRunner::neverReached).ifPresent(remarks::addAll);
    return new Result(walked.course(), remarks, Optional.empty());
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
