package dev.ordeal.runner.cells;

import dev.ordeal.environments.egress.EgressPolicy;

/** Which requests Ordeal may send to a real stack, and what is under way when a fault strikes. */
public enum TrafficMode {
  /**
   * As {@link #REQUESTS} where the way out of a copy is closed, and as {@link #READS} elsewhere.
   */
  AUTO,

  /** The requests of the tests that can be repeated. */
  REQUESTS,
  /** Only those of them that have the method GET. */
  READS,
  /** A run of the tests. */
  TESTS,
  OFF;

  public boolean repeatsRequests() {
    return this == AUTO || this == REQUESTS || this == READS;
  }

  /** Returns what {@link #AUTO} stands for with this way out, or else the mode itself. */
  public TrafficMode within(EgressPolicy.State wayOut) {
    if (this != AUTO) {
      return this;
    }
    return wayOut == EgressPolicy.State.OPEN ? READS : REQUESTS;
  }
}
