package dev.ordeal.harness.recovery.calls;

import dev.ordeal.harness.environment.egress.EgressPolicy;

/** Which requests Ordeal may send to a real stack, and what is under way when a fault strikes. */
public enum TrafficMode {
  /**
   * As {@link #REQUESTS} where Ordeal sees the way out of a copy, and as {@link #READS} elsewhere.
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

  /**
   * Returns the mode in which no repeated request leads outside of the stack. A write may do so at
   * any later time, through a worker.
   *
   * @param doReadsStayInside whether only writes of the tests have been seen to lead outside
   */
  public TrafficMode within(EgressPolicy.State wayOut, boolean doReadsStayInside) {
    if (!repeatsRequests()) {
      return this;
    }
    return switch (wayOut) {
      case CLOSED -> this == AUTO ? REQUESTS : this;
      case UNSEEN -> this == AUTO ? READS : this;
      case OPEN -> doReadsStayInside ? READS : TESTS;
      case UNDECIDED -> TESTS;
    };
  }
}
