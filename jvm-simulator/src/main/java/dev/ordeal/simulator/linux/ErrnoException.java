package dev.ordeal.simulator.linux;

import java.util.Optional;

/** Ends a system call with an error. This is frequent, so it has no stack trace. */
final class ErrnoException extends RuntimeException {
  private static final long serialVersionUID = 1;
  private final long result;

  /** What the simulation has refused, in words; empty if Linux would fail too. */
  private final transient Optional<String> refusal;

  ErrnoException(long result) {
    this(result, Optional.empty());
  }

  ErrnoException(long result, Optional<String> refusal) {
    super(null, null, false, false);
    this.result = result;
    this.refusal = refusal;
  }

  Optional<String> refusal() {
    return refusal;
  }

  /** Returns the negated error number. */
  long result() {
    return result;
  }
}
