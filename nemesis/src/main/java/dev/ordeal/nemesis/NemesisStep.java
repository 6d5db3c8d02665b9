package dev.ordeal.nemesis;

/** The next step of a schedule. */
public sealed interface NemesisStep {
  /** The step of a schedule that is finished. */
  Done DONE = new Done();

  /**
   * Begin a fault now.
   *
   * @param number identifies the injection when it ends; from 1, never reused
   * @param fault the fault to inject
   * @param seed the randomness for choosing victims
   * @param follows whether the fault follows the previous one closely: a single victim is then
   *     chosen among the previous victims
   * @param rest the schedule that follows
   */
  record Begin(int number, Fault fault, long seed, boolean follows, Schedule rest)
      implements NemesisStep {}

  /**
   * Inject a fault whose victims are known, as in a recorded trial.
   *
   * @param number identifies the injection when it ends; from 1, never reused
   * @param injection the fault and its victims
   * @param rest the schedule that follows
   */
  record Repeat(int number, FaultInjection injection, Schedule rest) implements NemesisStep {}

  /**
   * End a fault now.
   *
   * @param number the injection to end
   * @param rest the schedule that follows
   */
  record End(int number, Schedule rest) implements NemesisStep {}

  /**
   * Do nothing now and ask again at the given time.
   *
   * @param atNanos when to ask again
   * @param rest the schedule to ask then
   */
  record Later(long atNanos, Schedule rest) implements NemesisStep {}

  /** The schedule is finished; the runner heals the faults that are still in force. */
  record Done() implements NemesisStep {}
}
