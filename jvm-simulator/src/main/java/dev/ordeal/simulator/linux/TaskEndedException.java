package dev.ordeal.simulator.linux;

/** Unwinds the simulated thread of a task that has exited or was killed. */
final class TaskEndedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  TaskEndedException() {
    super(null, null, false, false);
  }
}
