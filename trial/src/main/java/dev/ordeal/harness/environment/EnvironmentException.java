package dev.ordeal.harness.environment;

/** Explains in one line why an environment cannot do something, and how to fix it. */
public final class EnvironmentException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with the line that users read. */
  public EnvironmentException(String message) {
    super(message);
  }

  /** Creates an exception with the line that users read, and its cause for the log. */
  public EnvironmentException(String message, Throwable cause) {
    super(message, cause);
  }
}
