package dev.ordeal.harness.explore;

import java.util.List;

/**
 * The progress of an exploration.
 *
 * @deprecated use {@link ExplorationProgress}
 */
@Deprecated
public record Tally(
    long seeds,
    long simulatedNanos,
    long events,
    long nanos,
    int states,
    long failed,
    List<Finding> findings) {

  static Tally of(ExplorationProgress now) {
    return new Tally(
        now.seeds(),
        now.simulatedNanos(),
        now.events(),
        now.nanos(),
        now.states(),
        now.failed(),
        now.findings());
  }

  /** Returns the events per second of real time, over all cores. */
  public double eventsPerSecond() {
    return nanos == 0 ? 0 : events * 1e9 / nanos;
  }

  /** Returns how much faster than real time the trials ran, over all cores. */
  public double timesRealTime() {
    return nanos == 0 ? 0 : (double) simulatedNanos / nanos;
  }
}
