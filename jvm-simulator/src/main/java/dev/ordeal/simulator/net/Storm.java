package dev.ordeal.simulator.net;

/**
 * Slows a host that connects to another again and again without a pause. Such a loop would use up a
 * simulation's budget long before anybody could say that it never ends.
 */
final class Storm {
  private static final int CONNECTIONS = 1_000;
  private static final long WITHIN_NANOS = 10_000_000_000L;
  private static final long CALM_NANOS = 1_000_000_000;

  /** Far less than systems allow for a connection. */
  private static final long DELAY_NANOS = 20_000_000;

  private long began;
  private long last;
  private int count;

  /** Counts an attempt to connect, and returns how long it is held back. */
  long connect(long now) {
    if (now - last > CALM_NANOS || (count < CONNECTIONS && now - began > WITHIN_NANOS)) {
      began = now;
      count = 0;
    }
    last = now;
    if (count == CONNECTIONS) {
      return DELAY_NANOS;
    }
    count++;
    return 0;
  }
}
