package dev.ordeal.recovery;

import dev.ordeal.recovery.flows.Lessons;
import java.util.Optional;

/**
 * Connects the check of one copy of a stack with the search that runs it. The defaults are those of
 * a trial that runs alone. It is called in the thread of the trial.
 */
public interface Coordinator {
  Coordinator NONE = new Coordinator() {};

  /** A walk whose trial has a coordinator. */
  interface OfWalk {
    Coordinator coordinator();
  }

  /**
   * Hears that the copy is launched.
   *
   * @param endEarly ends its trial where it is, if it is run in the trial's loop
   */
  default void began(RunningCopy copy, Runnable endEarly) {}

  default void tell(CopyEvent event) {}

  /** Says how the step that was taken last is to wait. */
  default Patience patience() {
    return Patience.LIMIT;
  }

  /** Returns false if the next fault must meet neither requests nor a run of the tests. */
  default boolean wantsTraffic() {
    return true;
  }

  /** Returns whether the next fault may meet repeated requests, but no run of the tests. */
  default boolean sparesTests() {
    return false;
  }

  /**
   * Returns whether the tests will run on this copy after the present job and some further ones.
   */
  default boolean runsTestsLater() {
    return false;
  }

  /** Returns what an earlier copy has learned from the tests. */
  default Optional<Lessons> lessons() {
    return Optional.empty();
  }

  /** Returns whether the copy begins from the data of an earlier one, which has had the set-up. */
  default boolean hasKeptData() {
    return false;
  }

  /** Returns the service that another copy has found stuck after a fault of the same service. */
  default Optional<String> knownStuck() {
    return Optional.empty();
  }

  /** Returns how the first copy of the stack has started, which waited for no turn. */
  default Optional<Baseline> firstBaseline() {
    return Optional.empty();
  }

  /** Calls back once no other copy runs a command on the host. */
  default void awaitTurn(Urgency urgency, Runnable then) {
    then.run();
  }
}
