package dev.ordeal.targetapi.stdio;

import java.util.random.RandomGenerator;

/** How the latencies of messages between nodes are distributed around their mean. */
enum Latency {
  /** Always the mean. */
  CONSTANT,
  /** Up to twice the mean, all equally likely. */
  UNIFORM,
  /** Mostly short, sometimes very long. */
  EXPONENTIAL;

  long draw(long meanNanos, RandomGenerator random) {
    if (meanNanos == 0) {
      return 0;
    }
    return switch (this) {
      case CONSTANT -> meanNanos;
      case UNIFORM -> random.nextLong(2 * meanNanos);
      case EXPONENTIAL -> (long) (-StrictMath.log(1 - random.nextDouble()) * meanNanos);
    };
  }
}
