package dev.ordeal.recovery;

import dev.ordeal.runner.cells.RecoveryResult;

/** Says after each observation what to do next. It begins with a run of the tests. */
public interface Rule {
  /** What a rule asks for. */
  sealed interface Next {}

  /** Run the tests at this time, or at once if it has passed. */
  record RunAt(long nanos) implements Next {}

  /** Kill and start a service, and then run the tests. */
  record Restart(String service) implements Next {}

  /** Inject the same faults again, and run the tests once they have ended. */
  record RepeatFaults() implements Next {}

  /** The rule has decided. */
  record Done(RecoveryResult result) implements Next {}

  Next after(Observation run);
}
