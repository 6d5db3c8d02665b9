package dev.ordeal.harness.recovery;

/** What is under way when a fault strikes a stack on Docker. */
public enum TrafficMode {
  /** The requests of the tests that can be repeated. */
  REQUESTS,
  /** Only those of them that have the method GET. */
  READS,
  /** A run of the tests. */
  TESTS,
  OFF;

  public boolean repeatsRequests() {
    return this == REQUESTS || this == READS;
  }
}
