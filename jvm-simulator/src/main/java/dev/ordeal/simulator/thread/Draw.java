package dev.ordeal.simulator.thread;

/**
 * What a random number is drawn for. Each purpose has numbers of its own, so that a generator which
 * the JDK creates once in a JVM does not change what programs draw later.
 */
public enum Draw {
  /** The seed of a {@link java.util.Random}. */
  RANDOM,
  /** The seed of a {@link java.util.SplittableRandom} or a similar generator. */
  SPLITTABLE,
  /** The seed of a thread's {@link java.util.concurrent.ThreadLocalRandom}. */
  THREAD,
  /** Bytes of a {@link java.security.SecureRandom}. */
  SECURE,
  /** The name of a temporary file. */
  FILE,
  /** {@link Math#random}. */
  MATH,
  /** The seed from which a thread draws the levels of skip lists. */
  LEVELS
}
