package dev.ordeal.recovery;

import dev.ordeal.recovery.calls.CallMap;
import dev.ordeal.recovery.flows.Lessons;
import dev.ordeal.recovery.overlaps.OverlapFate;
import dev.ordeal.recovery.overlaps.OverlapMap;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.walk.Call;
import java.util.List;
import java.util.Optional;

/** What a check tells the {@link Coordinator} of its copy. */
public sealed interface CopyEvent {
  /** The copy waits for something, such as an image. */
  record Working(String activity) implements CopyEvent {}

  /** Words for the user about a start that fails. */
  record Says(String words) implements CopyEvent {}

  /** The tests have passed on the fresh copy. */
  record Started(Baseline baseline) implements CopyEvent {}

  /** A run of the tests has ended. */
  record Observed(Observation run) implements CopyEvent {
    public String activity() {
      return run.isGood()
          ? "watching whether the tests keep passing"
          : "waiting for the tests to pass: " + run.problem();
    }
  }

  /** The copy has begun the traffic that its faults will meet. */
  record Sends(TrafficNote traffic) implements CopyEvent {}

  /** The copy has learned flows from its tests, which have passed after them. */
  record Taught(Lessons lessons) implements CopyEvent {}

  /**
   * Only flows have judged the present job, so its pass does not count before the tests have run.
   */
  record AwaitsTests() implements CopyEvent {}

  /** The calls of the stack are known. It comes at each step that needs them. */
  record Learned(CallMap calls, OverlapMap requests) implements CopyEvent {}

  /** A service makes these calls only once after its start. */
  record LearnedStart(List<CallMap.Entry> calls) implements CopyEvent {}

  /**
   * An overlap has ended. It comes before the result of its check.
   *
   * @param waiting the request that has waited for the held copy
   */
  record Overlapped(OverlapFate fate, Optional<Call.Request> waiting) implements CopyEvent {}

  /**
   * The stack is slow to recover. It comes once in a check.
   *
   * @param evidence a sentence, and then what the logs add to it
   */
  record Suspected(List<String> evidence) implements CopyEvent {}

  /** The check can already describe its failure, but still has to make sure. */
  record Explained(Diagnosis likely) implements CopyEvent {}

  /** A restart of this service alone has repaired the stack. */
  record FoundStuck(String service) implements CopyEvent {}

  /**
   * A check has its result, or a start has failed.
   *
   * @param tookEffect whether a fault since the last result was seen to take effect
   */
  record Decided(RecoveryResult result, boolean tookEffect) implements CopyEvent {}

  /** The copy has ended its command on the host. */
  record EndsTurn() implements CopyEvent {}
}
