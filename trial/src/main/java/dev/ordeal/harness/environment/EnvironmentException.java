package dev.ordeal.harness.environment;

import dev.ordeal.harness.TrialException;

/** Explains in one line why an environment cannot do something, and how to fix it. */
public final class EnvironmentException extends Exception {
  private static final long serialVersionUID = 1L;

  private boolean refusal;

  /** Returns an exception for what no machine could do, so that the user must choose otherwise. */
  public static EnvironmentException refusal(String message, Throwable cause) {
    EnvironmentException refused = new EnvironmentException(message, cause);
    refused.refusal = true;
    return refused;
  }

  /** The same without a cause. */
  public static EnvironmentException refusal(String message) {
    return refusal(message, null);
  }

  /** Returns this as the end of a trial: refused, or failed. */
  public TrialException ofTrial() {
    return new TrialException(
        refusal ? TrialException.Kind.REFUSED : TrialException.Kind.FAILED, getMessage(), this);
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
