package dev.ordeal.harness.target;

/**
 * A target whose client is checked before a trial on real nodes begins: a few operations without
 * concurrency or faults must behave as the model says, or the trial is refused. A stale answer is
 * accepted if the right one follows within {@link #startLimit}. The check runs before {@link
 * #ready} is called.
 */
public interface CheckedTarget extends Target {
  /**
   * An optional function. If {@link #functions} has it, it is retried until it succeeds, before the
   * check.
   */
  String SETUP = "setup";

  /** A client that can show what it did when the check fails. */
  interface Witness {
    /** Returns the last request and its answer, in one line. */
    String lastExchange();
  }
}
