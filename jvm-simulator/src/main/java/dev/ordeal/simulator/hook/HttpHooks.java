package dev.ordeal.simulator.hook;

import java.lang.ref.WeakReference;

/** The JDK's HTTP client. */
public final class HttpHooks {
  private HttpHooks() {}

  /**
   * Returns whether a client has been garbage-collected, which ends its thread. Collections happen
   * at unpredictable times, so in a simulation only {@code close} ends the thread.
   */
  public static boolean isCollected(WeakReference<Object> client, Object nothing) {
    return Running.process() == null && client.refersTo(nothing);
  }
}
