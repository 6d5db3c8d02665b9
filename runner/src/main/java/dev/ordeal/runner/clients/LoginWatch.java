package dev.ordeal.runner.clients;

import dev.ordeal.harness.target.RefusedLogin;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells a wrong password from a server that creates its users just after it has opened its port.
 */
public final class LoginWatch {
  private static final long GRACE_NANOS = 3_000_000_000L;

  private final Map<String, Long> refusedSince = new HashMap<>();

  /**
   * Notes a node's latest error, and returns whether the node has only refused logins for a while.
   */
  public boolean keepsRefusing(String node, String error, long nowNanos) {
    if (!RefusedLogin.isIn(error)) {
      refusedSince.remove(node);
      return false;
    }
    return nowNanos - refusedSince.computeIfAbsent(node, first -> nowNanos) >= GRACE_NANOS;
  }

  /** Notes the errors of all unready nodes, and returns whether any keeps refusing logins. */
  public boolean keepsRefusing(Map<String, String> unready, long nowNanos) {
    refusedSince.keySet().retainAll(unready.keySet());
    return unready.entrySet().stream()
        .anyMatch(each -> keepsRefusing(each.getKey(), each.getValue(), nowNanos));
  }
}
