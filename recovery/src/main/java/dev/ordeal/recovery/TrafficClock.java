package dev.ordeal.recovery;

/**
 * The time of a trial, for work that must go on while a fault blocks the trial's loop. Thread-safe.
 */
public interface TrafficClock {
  long now();

  /** Runs a short task after a delay, outside of the trial's loop. */
  void after(long nanos, Runnable task);
}
