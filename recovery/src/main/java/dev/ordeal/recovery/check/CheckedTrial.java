package dev.ordeal.recovery.check;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.Threads;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.recovery.Coordinator;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.TrafficClock;
import dev.ordeal.runner.cells.DiscardedFiles;
import dev.ordeal.runner.owntests.OwnTests;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.workload.settings.Settings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs a {@link RecoveryCheck} in a trial: it hands it the trial as a copy, and the walk's steps.
 */
final class CheckedTrial implements OwnTests, RunningCopy, RunningCopy.Faults, TrafficClock {
  private static final ScheduledExecutorService TRAFFIC =
      Executors.newSingleThreadScheduledExecutor(Threads.daemons("ordeal-traffic"));

  private final TestSuite suite;
  private final Settings settings;
  private RunningTrial trial;
  private Driving driver;
  private Optional<RecoveryCheck> check = Optional.empty();

  CheckedTrial(TestSuite suite, Settings settings) {
    this.suite = suite;
    this.settings = settings;
  }

  private RecoveryCheck check() {
    return check.orElseThrow();
  }

  /** Only a task of its own may wait, since its caller could be in the middle of anything. */
  private void blocking(Runnable work, Runnable then) {
    scheduler()
        .execute(() -> {
          if (check().survives(work)) {
            then.run();
          }
        });
  }

  @Override
  public void begin(RunningTrial trial, Optional<Walk> walk, Driving driver) {
    this.trial = trial;
    this.driver = driver;
    boolean interruptsStart = walk.filter(Walk::interruptsStart).isPresent();
    Coordinator coordinator =
        walk.orElse(null) instanceof Coordinator.OfWalk own ? own.coordinator() : Coordinator.NONE;
    check =
        Optional.of(
            new RecoveryCheck(
                this, trial.recorder(), suite, settings, coordinator, interruptsStart));
    blocking(interruptsStart ? () -> {} : check()::start, () -> driver.beginFaults(walk));
  }

  @Override
  public void interruptStart(WalkStep.InterruptStart step, Consumer<String> killed, Runnable then) {
    blocking(() -> check().interruptStart(step, killed), then);
  }

  @Override
  public void taking(WalkStep step) {
    check().taking(step);
  }

  @Override
  public void take(WalkStep step, Runnable then) {
    // A trap can move the walk on while such a run is under way, so the check does not wait for it.
    if (step instanceof WalkStep.RunSuite run) {
      check().runInFault(run, then);
    } else {
      blocking(() -> check().take(step), then);
    }
  }

  @Override
  public void injecting(Runnable inject) {
    blocking(check().moments()::beforeFault, inject);
  }

  @Override
  public void stopping(String node, Runnable stop) {
    blocking(() -> check().moments().beforeStop(node), stop);
  }

  @Override
  public void stopped(String node) {
    check().moments().stopped(node);
  }

  @Override
  public long lateNanos() {
    return check().lateNanos();
  }

  @Override
  public int brokenCalls() {
    return check().brokenCalls();
  }

  @Override
  public void discarded(DiscardedFiles files) {
    check().discarded(files);
  }

  /** The final phase would wait for the nodes, and so hide how long the recovery takes. */
  @Override
  public void afterWalk(Runnable heal) {
    conclude();
  }

  @Override
  public void conclude() {
    blocking(check()::conclude, () -> {});
  }

  @Override
  public void stop() {
    check.ifPresent(RecoveryCheck::stopTraffic);
  }

  @Override
  public Target target() {
    return trial.target();
  }

  @Override
  public Containers containers() {
    return (Containers) trial.deployment();
  }

  @Override
  public Faults faults() {
    return this;
  }

  @Override
  public Scheduler scheduler() {
    return trial.scheduler();
  }

  @Override
  public long now() {
    return scheduler().now();
  }

  @Override
  public TrafficClock trafficClock() {
    return this;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored")
  public void after(long nanos, Runnable task) {
    TRAFFIC.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void take(List<WalkStep> steps) {
    this.<Boolean>await(then -> driver.take(steps, () -> then.accept(true)));
  }

  @Override
  public void awaitTask(BooleanSupplier isDone) {
    if (!trial.deployment().loop().runUntil(isDone)) {
      throw new RunningCopy.Ended();
    }
  }

  @Override
  public void end() {
    driver.endTrial();
  }

  @Override
  public List<WalkStep> steps() {
    return driver.taken();
  }

  @Override
  public long changedAtNanos() {
    return trial.nemesis().changedAtNanos();
  }

  @Override
  public long firstChangeSince(long nanos) {
    return trial.nemesis().firstChangeSince(nanos);
  }

  @Override
  public boolean isAnyInForce() {
    return !trial.nemesis().inForce().isEmpty();
  }

  @Override
  public int effective() {
    return trial.recorder().effectiveFaults();
  }
}
