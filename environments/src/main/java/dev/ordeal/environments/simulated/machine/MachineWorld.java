package dev.ordeal.environments.simulated.machine;

import dev.ordeal.nemesis.Scheduler;

/** The time in which machines run, and the trace of their events. */
public interface MachineWorld {

  /** Returns the loop that runs the machines. */
  Scheduler loop();

  /** Returns the time of the loop, which nodes cannot read. */
  default long now() {
    return loop().now();
  }

  /** Schedules a task after a delay. */
  default Scheduler.Timer after(long nanos, Runnable task) {
    return loop().schedule(now() + nanos, task);
  }

  /** Records an event in the trace. */
  void note(String what, String where, long detail);
}
