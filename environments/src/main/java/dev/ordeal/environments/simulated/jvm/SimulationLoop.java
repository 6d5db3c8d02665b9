package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.simulated.machine.MachineWorld;
import dev.ordeal.simulator.Simulation;
import java.util.function.BooleanSupplier;

/** Runs a trial in the virtual time of a simulation. */
final class SimulationLoop implements TrialLoop, MachineWorld {
  private final Simulation simulation;

  SimulationLoop(Simulation simulation) {
    this.simulation = simulation;
  }

  @Override
  public long now() {
    return simulation.now();
  }

  @Override
  public Timer schedule(long atNanos, Runnable body) {
    dev.ordeal.simulator.thread.Timer timer = simulation.schedule(atNanos, body);
    return () -> timer.cancel(false);
  }

  @Override
  public SimulationLoop loop() {
    return this;
  }

  /** Needs no record: whatever a fault changes shows in the steps of the threads. */
  boolean tryShortcut() {
    return simulation.tryShortcut();
  }

  @Override
  public void note(String what, String where, long detail) {}

  @Override
  public void execute(Runnable task) {
    simulation.execute(task);
  }

  /**
   * Runs until {@link #stop}.
   *
   * @throws IllegalStateException if no events are left before that
   */
  @Override
  public void run() {
    simulation.run(Long.MAX_VALUE);
    if (!simulation.isStopped()) {
      throw new IllegalStateException(
          "no events are left in the simulation, but it was not stopped");
    }
  }

  @Override
  public boolean runUntil(BooleanSupplier isDone) {
    simulation.runUntil(isDone);
    return !simulation.isStopped() && isDone.getAsBoolean();
  }

  @Override
  public void stop() {
    simulation.stop();
  }
}
