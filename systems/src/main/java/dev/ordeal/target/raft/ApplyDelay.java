package dev.ordeal.target.raft;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Makes a state machine slow now and then, if the target's setting {@code apply} asks for it. Runs
 * in the processes of nodes, so it uses nothing but the JDK.
 */
public final class ApplyDelay {
  static final String PROPERTY = "ordeal.apply";
  static final String AT_ONCE = "at-once";
  static final String SLOW = "slow";
  static final String LATE = "late";

  /** A pause lasts from 1 to 512 ms, which is less than any client waits. */
  private static final int DOUBLINGS = 10;

  private final String mode = System.getProperty(PROPERTY, AT_ONCE);

  /** Pauses take at most half of the time, so that a node with a long log still catches up. */
  private long nextNanos = mode.equals(AT_ONCE) ? 0 : System.nanoTime();

  /** Returns whether commands are to be applied after the library's call has returned. */
  public boolean isLate() {
    return mode.equals(LATE);
  }

  /** Sometimes sleeps. Call it before each command, in the thread that applies them. */
  public void pause() {
    if (mode.equals(AT_ONCE)
        || System.nanoTime() - nextNanos < 0
        || ThreadLocalRandom.current().nextInt(4) > 0) {
      return;
    }
    long millis = 1L << ThreadLocalRandom.current().nextInt(DOUBLINGS);
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    nextNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
