package dev.ordeal.harness.runner;

import dev.ordeal.harness.environment.jvm.JvmDeployment;
import dev.ordeal.harness.environment.jvm.TestBed;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Completion;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The parts of a running trial that a {@link SelfDriven} uses, in the scheduler's thread. */
public final class TestStage {
  private final JvmDeployment deployment;
  private final Recorder recorder;
  private final Readiness readiness;
  private final WalkFaults faults;
  private final TrialScript script;
  private final long limitNanos;

  TestStage(
      JvmDeployment deployment,
      Recorder recorder,
      Readiness readiness,
      WalkFaults faults,
      TrialScript script,
      long limitNanos) {
    this.limitNanos = limitNanos;
    this.deployment = deployment;
    this.recorder = recorder;
    this.readiness = readiness;
    this.faults = faults;
    this.script = script;
  }

  /** Returns how much simulated time the test may take. */
  public long limitNanos() {
    return limitNanos;
  }

  /** Returns the simulation. */
  public JvmDeployment deployment() {
    return deployment;
  }

  /** Returns what injects and records faults. */
  public WalkFaults faults() {
    return faults;
  }

  /** Returns a new injector for faults of the search, which counts time and events by itself. */
  public ScheduledFaults newSchedule() {
    return new ScheduledFaults(deployment.loop(), recorder, deployment, faults);
  }

  /** Returns the faults of the trial's scenario. */
  public List<WalkStep.Scheduled> given() {
    return script.walk().stream()
        .flatMap(walk -> ((GivenFaults) walk).lines().stream())
        .filter(WalkStep.Scheduled.class::isInstance)
        .map(WalkStep.Scheduled.class::cast)
        .toList();
  }

  /** Returns the time since the trial began. */
  public long now() {
    return recorder.now();
  }

  /** Runs a task after the given delay. */
  public void after(long nanos, Runnable task) {
    deployment.loop().schedule(deployment.loop().now() + nanos, task);
  }

  /** Records an operation that takes no time. */
  public void record(Operation operation, Completion end) {
    recorder.record(0, EventType.INVOKE, operation, TestBed.HOST, null);
    recorder.record(0, end.type(), operation.withValue(end.value()), TestBed.HOST, end.error());
  }

  /**
   * Waits until these nodes are ready.
   *
   * @param then gets the nodes that are still not ready after {@code nanos}, with the reasons;
   *     empty if all are
   */
  public void awaitReady(List<String> nodes, long nanos, Consumer<Map<String, String>> then) {
    readiness.await(nodes, deployment.loop().now() + nanos, () -> then.accept(Map.of()), then);
  }
}
