package dev.ordeal.runner;

import dev.ordeal.nemesis.Schedule;
import dev.ordeal.runner.phases.RunningTrial;

/** Runs the workload's generator and a schedule of faults side by side, until the time limit. */
record ScheduleDriver(Schedule schedule) implements Driver {
  @Override
  public void start(RunningTrial trial, Runnable heal, Runnable end) {
    trial.clients().begin(() -> {});
    trial.nemesis().begin(schedule);
    trial.scheduler().schedule(trial.scheduler().now() + trial.limitNanos(), heal);
  }
}
