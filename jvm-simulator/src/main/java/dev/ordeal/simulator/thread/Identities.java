package dev.ordeal.simulator.thread;

/**
 * Draws the identity hash codes of new objects. The generator is reseeded at each step, so an
 * object that is created in only one run, such as an entry of a weak cache, does not shift all
 * later hash codes.
 */
public final class Identities {
  /** Static, since a draw must cost next to nothing; only the running thread changes it. */
  private static long state;

  /** That of {@link #nextLate}, whose number of draws can depend on the JDK's caches. */
  private static long lateState;

  /** That of {@link #nextUnconstructed}, so that a clone does not shift the other hash codes. */
  private static long unconstructedState;

  private Identities() {}

  static void begin(long seed, long now) {
    long mixed = (seed + now) * 0x9E3779B97F4A7C15L;
    state = mixed ^ (mixed >>> Integer.SIZE);
    lateState = ~state;
    unconstructedState = Long.reverse(state);
  }

  /** Returns 31 bits, by Knuth's linear congruential generator. */
  public static int next() {
    state = after(state);
    return (int) (state >>> 33);
  }

  /** The same for an object that has existed for a while. */
  public static int nextLate() {
    lateState = after(lateState);
    return (int) (lateState >>> 33);
  }

  /** The same for a new object that got none from a constructor. */
  public static int nextUnconstructed() {
    unconstructedState = after(unconstructedState);
    return (int) (unconstructedState >>> 33);
  }

  private static long after(long before) {
    return before * 6364136223846793005L + 1442695040888963407L;
  }
}
