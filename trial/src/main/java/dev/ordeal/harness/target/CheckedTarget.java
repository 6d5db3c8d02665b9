package dev.ordeal.harness.target;

/**
 * A target whose client is checked before a trial on real nodes begins: a few operations without
 * concurrency or faults must behave as the model says, or the trial is refused. Stale answers pass
 * if the right one follows within {@link #startLimit}. The check comes before {@link #ready} is
 * asked.
 *
 * <p>This type is API.
 */
public interface CheckedTarget extends Target {
  /** If this is one of the {@link #functions}, it is called before the check until it succeeds. */
  String SETUP = "setup";

  /** A client that can show what it did when the check fails. */
  interface Witness {
    /** Returns the last request and its answer, in one line. */
    String lastExchange();
  }
}
