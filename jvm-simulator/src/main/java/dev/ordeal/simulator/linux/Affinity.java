package dev.ordeal.simulator.linux;

/** The processors on which a thread may run: one bit for each, and at least one. */
record Affinity(long mask) {
  static Affinity all(Kernel kernel) {
    return new Affinity((1L << kernel.processors()) - 1);
  }

  int first() {
    return Long.numberOfTrailingZeros(mask);
  }

  /** Returns it as a range, which is exact for the two processors that a host has at most. */
  String range() {
    return first() + "-" + (Long.SIZE - 1 - Long.numberOfLeadingZeros(mask));
  }
}
