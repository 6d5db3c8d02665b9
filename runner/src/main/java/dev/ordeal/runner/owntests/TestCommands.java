package dev.ordeal.runner.owntests;

import dev.ordeal.environments.Containers;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.walk.CommandLines;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.settings.Durations;
import dev.ordeal.workload.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs test commands as steps of a walk, or beside a schedule of faults. */
final class TestCommands implements OwnTests {
  /** Beside a schedule, a command starts every 50 to 800 ms. */
  private static final int PAUSE_LENGTHS = 5;

  private final SdkOutput sdk;
  private final Settings settings;
  private final long seed;
  private Optional<CommandRunner> runner = Optional.empty();
  private Runnable chooseLast = () -> {};
  private RunningTrial trial;
  private Driving driver;
  private boolean isStopped;

  TestCommands(Containers containers, Settings settings, long seed) {
    this.sdk = new SdkOutput(new NamedContainers(containers));
    this.settings = settings;
    this.seed = seed;
  }

  @Override
  public void awaitSetup(Scheduler scheduler, Consumer<String> notice, Runnable then) {
    Duration limit = settings.get(CommandWorkload.SETUP_LIMIT);
    notice.accept("waiting up to " + Durations.text(limit) + " for setup_complete");
    sdk.awaitSetup(scheduler, scheduler.now() + limit.toNanos(), then);
  }

  @Override
  public void begin(RunningTrial trial, Optional<Walk> walk, Driving driver) {
    this.trial = trial;
    this.driver = driver;
    CommandRunner commands = new CommandRunner(trial, sdk, driver::endTrial);
    runner = Optional.of(commands);
    if (walk.isEmpty()) {
      commands.begin(
          List.of(),
          seed,
          draw -> {
            chooseLast = () -> draw.last().ifPresent(last -> take(last, () -> {}));
            keepStarting(draw);
            driver.beginFaults(walk);
          });
    } else if (walk.get() instanceof Walk.Listed listed) {
      commands.begin(CommandLines.commands(listed.steps()), seed, draw -> driver.beginFaults(walk));
    } else {
      commands.begin(
          List.of(),
          seed,
          draw -> driver.beginFaults(Optional.of(new CommandWalk(walk.get(), draw))));
    }
  }

  @Override
  public void take(WalkStep step, Runnable then) {
    runner.orElseThrow().take((WalkStep.Run) step, then);
  }

  private void keepStarting(CommandDraw draw) {
    if (!isStopped) {
      draw.next(trial.deployment().cluster().nodes(), false)
          .ifPresent(step -> take(step, () -> {}));
      trial
          .scheduler()
          .schedule(
              trial.scheduler().now() + draw.pauseNanos(PAUSE_LENGTHS), () -> keepStarting(draw));
    }
  }

  @Override
  public void stop() {
    isStopped = true;
  }

  @Override
  public void conclude() {
    if (trial.stalls().failure().isPresent()) {
      driver.endTrial(); // The last command would only fail because of that.
    } else {
      chooseLast.run();
      runner.orElseThrow().finish();
    }
  }

  @Override
  public List<String> remarks() {
    return runner.map(CommandRunner::neverReached).orElse(List.of());
  }
}
