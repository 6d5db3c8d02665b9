package dev.ordeal.environments;

import dev.ordeal.environments.egress.SharedHosts;

/** Explains in one line why an environment cannot do something, and how to fix it. */
public final class EnvironmentException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Whose fault it is. */
  public enum Kind {
    REFUSED,
    NEVER_READY,
    FAILED
  }

  private Kind kind = Kind.FAILED;

  /** Returns an exception for what no machine could do, so that the user must choose otherwise. */
  public static EnvironmentException refusal(String message, Throwable cause) {
    return new EnvironmentException(message, cause).as(Kind.REFUSED);
  }

  /** The same without a cause. */
  public static EnvironmentException refusal(String message) {
    return refusal(message, null);
  }

  /** Returns the refusal of a stack whose way out would stay open. */
  public static EnvironmentException openWayOut(String why) {
    return refusal(
        "Ordeal cannot close the way out of the stack, since %s: change that, or if the stack may call every host that it can reach, add %s to --share"
            .formatted(why, SharedHosts.ALL));
  }

  /** Returns an exception for a system that does not start, although the environment works. */
  public static EnvironmentException neverReady(String message) {
    return new EnvironmentException(message).as(Kind.NEVER_READY);
  }

  private EnvironmentException as(Kind chosen) {
    kind = chosen;
    return this;
  }

  public Kind kind() {
    return kind;
  }

  /** Creates an exception with the line that users read. */
  public EnvironmentException(String message) {
    super(message);
  }

  /** Creates an exception with the line that users read, and its cause for the log. */
  public EnvironmentException(String message, Throwable cause) {
    super(message, cause);
  }
}
