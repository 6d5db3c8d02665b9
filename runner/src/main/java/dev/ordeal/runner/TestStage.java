package dev.ordeal.runner;

import dev.ordeal.environments.simulated.jvm.JvmDeployment;
import dev.ordeal.environments.simulated.jvm.TestBed;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walker.FaultInjector;
import dev.ordeal.runner.walker.ScheduledFaults;
import dev.ordeal.workload.Completion;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The parts of a running trial that a {@link SelfDriven} uses, in the scheduler's thread. */
public final class TestStage {
  private final RunningTrial trial;
  private final JvmDeployment deployment;
  private final FaultInjector faults;
  private final List<WalkStep> given;

  TestStage(RunningTrial trial, List<WalkStep> given) {
    this.trial = trial;
    this.deployment = (JvmDeployment) trial.deployment();
    this.faults = new FaultInjector(trial);
    this.given = given;
  }

  /** Returns how much simulated time the test may take. */
  public long limitNanos() {
    return trial.limitNanos();
  }

  /** Returns the simulation. */
  public JvmDeployment deployment() {
    return deployment;
  }

  /** Returns the injector of faults. */
  public FaultInjector faults() {
    return faults;
  }

  /** Returns a new injector for faults of the search, which counts time and events by itself. */
  public ScheduledFaults newSchedule() {
    return new ScheduledFaults(trial, faults);
  }

  /** Returns the faults of the trial's scenario. */
  public List<WalkStep.Scheduled> given() {
    return given.stream()
        .filter(WalkStep.Scheduled.class::isInstance)
        .map(WalkStep.Scheduled.class::cast)
        .toList();
  }

  /** Returns the time since the trial began. */
  public long now() {
    return trial.recorder().now();
  }

  /** Runs a task after the given delay. */
  public void after(long nanos, Runnable task) {
    deployment.loop().schedule(deployment.loop().now() + nanos, task);
  }

  /** Records an operation that takes no time. */
  public void record(Operation operation, Completion end) {
    trial.recorder().record(0, EventType.INVOKE, operation, TestBed.HOST, null);
    trial
        .recorder()
        .record(0, end.type(), operation.withValue(end.value()), TestBed.HOST, end.error());
  }

  /**
   * Waits until these nodes are ready.
   *
   * @param then gets the nodes that are still not ready after {@code nanos}, with the reasons;
   *     empty if all are
   */
  public void awaitReady(List<String> nodes, long nanos, Consumer<Map<String, String>> then) {
    trial
        .readiness()
        .await(nodes, deployment.loop().now() + nanos, () -> then.accept(Map.of()), then);
  }
}
