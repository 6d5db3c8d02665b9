package dev.ordeal.simulator.linux.ptrace;

/**
 * The real machine has kept a program from being traced, so the run says nothing about the program.
 */
public final class TracingException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Creates it with the reason, as a part of a sentence. */
  public TracingException(String reason) {
    super(reason);
  }
}
