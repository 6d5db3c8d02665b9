package dev.ordeal.harness;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.report.secret.Secrets;

/** Says in one line why a trial came to no verdict, and whose fault that is. */
public final class TrialException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Why there is no verdict. */
  public enum Kind {
    /** What was asked for cannot be run; nothing was begun. */
    REFUSED,
    /** The cluster never came to serve anybody. */
    NEVER_READY,
    /** The harness, the environment or the disk failed. */
    FAILED,
    /** Somebody ended the trial early. */
    INTERRUPTED
  }

  private final Kind kind;

  /** Takes the line that a user will read. */
  public TrialException(Kind kind, String message) {
    super(Secrets.masked(String.valueOf(message)));
    this.kind = kind;
  }

  /** Takes the line that a user will read, and what lay behind it for the log. */
  public TrialException(Kind kind, String message, Throwable cause) {
    super(Secrets.masked(String.valueOf(message)), cause);
    this.kind = kind;
  }

  /** Returns the failure of an environment as the end of a trial. */
  public static TrialException of(EnvironmentException failure) {
    Kind kind =
        switch (failure.kind()) {
          case REFUSED -> Kind.REFUSED;
          case NEVER_READY -> Kind.NEVER_READY;
          case FAILED -> Kind.FAILED;
        };
    return new TrialException(kind, failure.getMessage(), failure);
  }

  /** Returns why there is no verdict. */
  public Kind kind() {
    return kind;
  }
}
