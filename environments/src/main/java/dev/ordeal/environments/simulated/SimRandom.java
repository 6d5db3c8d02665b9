package dev.ordeal.environments.simulated;

import java.util.SplittableRandom;

/** A random number generator for one part of the simulated world. */
final class SimRandom {
  private static final int MILLION = 1_000_000;

  private final SplittableRandom random;

  SimRandom(SplittableRandom random) {
    this.random = random;
  }

  /** Returns true with this probability, in millionths. */
  boolean chance(int perMillion) {
    return perMillion > 0 && random.nextInt(MILLION) < perMillion;
  }

  /** Returns a number between {@code least} and {@code most}, both inclusive. */
  long between(long least, long most) {
    return least + random.nextLong(most - least + 1);
  }

  /** Returns a new generator that is independent of this one. */
  SplittableRandom split() {
    return random.split();
  }
}
