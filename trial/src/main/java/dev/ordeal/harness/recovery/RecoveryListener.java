package dev.ordeal.harness.recovery;

import dev.ordeal.harness.recovery.calls.CallMap;
import java.util.List;
import java.util.Optional;

/**
 * A walk that implements this hears how its stack does, and can steer the checks. It is called in
 * the thread of the trial.
 */
public interface RecoveryListener {
  RecoveryListener NONE = new RecoveryListener() {};

  /** Hears each run of the tests. */
  default void observed(Observation run) {}

  default void started(Baseline baseline) {}

  /**
   * Hears once in a check that the stack is slow to recover.
   *
   * @param evidence a sentence, and then what the logs add to it
   */
  default void suspected(List<String> evidence) {}

  /** Hears the calls of the stack, at each step that needs them. */
  default void learned(CallMap calls) {}

  /** Hears which traffic the faults will meet, as soon as any of it is sent. */
  default void sends(TrafficNote traffic) {}

  /** Returns false if the next fault must meet neither requests nor a run of the tests. */
  default boolean wantsTraffic() {
    return true;
  }

  /** Hears that a restart of this service alone has repaired the stack. */
  default void foundStuck(String service) {}

  /**
   * Hears the result of each check, and of a start that fails.
   *
   * @param tookEffect whether a fault since the last result was seen to take effect
   */
  default void decided(RecoveryResult result, boolean tookEffect) {}

  /** Says how the step that awaits the tests, which was taken last, is to wait. */
  default Patience patience() {
    return Patience.LIMIT;
  }

  /** Returns the service that another copy has found stuck after a fault of the same service. */
  default Optional<String> knownStuck() {
    return Optional.empty();
  }

  /** Returns how the first copy of the stack has started, which waited for no turn. */
  default Optional<Baseline> firstBaseline() {
    return Optional.empty();
  }

  /** Calls back in any thread, once no other copy runs a command on the host. */
  default void awaitTurn(Urgency urgency, Runnable then) {
    then.run();
  }

  default void endTurn() {}

  /** Returns false to end the trial where it is. */
  default boolean isWanted() {
    return true;
  }
}
