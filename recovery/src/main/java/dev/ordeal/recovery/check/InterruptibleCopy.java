package dev.ordeal.recovery.check;

import dev.ordeal.environments.Containers;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.TrafficClock;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/**
 * A copy whose check does urgent work in the middle of whatever it waits for, and then waits on.
 */
final class InterruptibleCopy implements RunningCopy {
  private final RunningCopy copy;
  private final Queue<Runnable> urgent = new ConcurrentLinkedQueue<>();

  InterruptibleCopy(RunningCopy copy) {
    this.copy = copy;
  }

  /** Adds work, which may block. Any thread may call it. */
  void interruptWith(Runnable work) {
    urgent.add(work);
    copy.scheduler().execute(() -> {}); // An empty task wakes the loop.
  }

  /** Does the work that has been added, and returns whether there was any. */
  boolean doUrgentWork() {
    Optional<Runnable> work = Optional.ofNullable(urgent.poll());
    work.ifPresent(Runnable::run);
    return work.isPresent();
  }

  @Override
  public void awaitTask(BooleanSupplier isDone) {
    do {
      copy.awaitTask(() -> !urgent.isEmpty() || isDone.getAsBoolean());
    } while (doUrgentWork());
  }

  @Override
  public void poll(BooleanSupplier condition, long untilNanos) {
    do {
      copy.poll(() -> !urgent.isEmpty() || condition.getAsBoolean(), untilNanos);
    } while (doUrgentWork());
  }

  @Override
  public Target target() {
    return copy.target();
  }

  @Override
  public Containers containers() {
    return copy.containers();
  }

  @Override
  public Faults faults() {
    return copy.faults();
  }

  @Override
  public Scheduler scheduler() {
    return copy.scheduler();
  }

  @Override
  public TrafficClock trafficClock() {
    return copy.trafficClock();
  }

  @Override
  public void take(List<WalkStep> steps) {
    copy.take(steps);
  }

  @Override
  public void end() {
    copy.end();
  }
}
