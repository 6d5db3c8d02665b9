package dev.ordeal.simulator.linux;

/** Ends a system call with an error. This is frequent, so it has no stack trace. */
final class ErrnoException extends RuntimeException {
  private static final long serialVersionUID = 1;
  private final long result;

  ErrnoException(long result) {
    super(null, null, false, false);
    this.result = result;
  }

  /** Returns the negated error number. */
  long result() {
    return result;
  }
}
