package dev.ordeal.simulator.linux;

/** The processors on which a thread may run: one bit for each, and at least one. */
record Affinity(long mask) {
  static Affinity all(Kernel kernel) {
    return new Affinity((1L << kernel.processors()) - 1);
  }

  int first() {
    return Long.numberOfTrailingZeros(mask);
  }

  /** Formats the mask as "first-last". A host has at most two processors, so there is no gap. */
  String range() {
    return first() + "-" + (Long.SIZE - 1 - Long.numberOfLeadingZeros(mask));
  }
}
