package dev.ordeal.harness.recovery;

/** A walk that implements this hears how its stack does, in the thread of the trial. */
public interface RecoveryListener {
  RecoveryListener NONE = new RecoveryListener() {};

  /** Hears each run that a rule judges. */
  default void observed(Observation run) {}

  /** Says how the step that awaits the tests, which was taken last, is to wait. */
  default Patience patience() {
    return Patience.LIMIT;
  }

  default void started(Baseline baseline) {}

  /**
   * Hears the result of each check, and of a start that fails.
   *
   * @param tookEffect whether a fault since the last result was seen to take effect
   */
  default void decided(RecoveryResult result, boolean tookEffect) {}
}
