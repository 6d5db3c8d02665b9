package dev.ordeal.simulator.hook;

import java.lang.ref.WeakReference;

/** The JDK's HTTP client. */
public final class HttpHooks {
  private HttpHooks() {}

  /**
   * Returns whether a client has been collected, at which its thread ends. The garbage collector
   * comes at any time, so in a simulation only {@code close} ends it.
   */
  public static boolean isCollected(WeakReference<Object> client, Object nothing) {
    return Running.process() == null && client.refersTo(nothing);
  }
}
