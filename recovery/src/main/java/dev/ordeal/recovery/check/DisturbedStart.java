package dev.ordeal.recovery.check;

import dev.ordeal.recovery.Observation;
import dev.ordeal.runner.cells.RecoveryResult;
import java.util.Optional;

/** The first start of a stack, with a fault that comes before the tests have passed. */
interface DisturbedStart {
  /**
   * Starts the services, and waits until the tests can begin. Returns a result instead if the
   * services do not all start.
   */
  Optional<RecoveryResult> startServices();

  /** Hears a run of the set-up or the tests, until they have passed. */
  void observed(Observation run);

  /** Returns the result that ends the trial, unless the fault has come and the tests pass. */
  Optional<RecoveryResult> resultAfter(RecoveryResult ofTests);
}
