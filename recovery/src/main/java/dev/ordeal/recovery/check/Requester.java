package dev.ordeal.recovery.check;

import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.calls.UsualAnswers;
import dev.ordeal.recovery.flows.Flow;
import java.util.Optional;

/**
 * Sends the requests of a run whose calls are watched. That is the tests, or Ordeal with a flow.
 */
interface Requester {
  /** Makes a run, which the caller must {@link RunRecorder#end}. */
  RunRecorder.Ended run(Optional<RecordedRun.Fault> fault);

  /** Makes a run without a fault, and ends it. */
  RunRecorder.Ended runPlainly();

  UsualAnswers usual();

  /** Returns the flow, unless the tests send the requests. */
  default Optional<Flow> flow() {
    return Optional.empty();
  }

  /** Returns whether a read soon lacks its usual content even if no call is broken. */
  default boolean changesByItself(Exchange read) {
    return false;
  }
}
