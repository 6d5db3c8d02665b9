package dev.ordeal.simulator.linux;

/** When a wait ends, in nanoseconds of the host's monotonic clock. */
record Deadline(long nanos) {
  static final Deadline NEVER = new Deadline(Long.MAX_VALUE);

  boolean isNever() {
    return nanos == Long.MAX_VALUE;
  }
}
