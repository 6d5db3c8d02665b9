package dev.ordeal.runner;

/** The start that shows the roles of a Compose file's services has used up the time of a search. */
public final class SlowStartException extends RuntimeException {
  private static final long serialVersionUID = 1;

  SlowStartException(String message) {
    super(message);
  }
}
