package dev.ordeal.harness.drive.commands;

import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import dev.ordeal.history.text.Json;
import java.util.Optional;

/**
 * Whether ordinary tests passed again after the faults of a trial. It is the last operation of the
 * history.
 *
 * @param millis the time from the last fault until they passed, or until the check gave up
 * @param cause tells failures apart
 * @param passedInFault whether a whole run passed while a fault was in force
 */
public record RecoveryResult(
    Outcome outcome, long millis, String words, String cause, boolean passedInFault) {
  static final String FUNCTION = "recover";

  /** How the check ended. */
  public enum Outcome {
    RECOVERED,
    RECOVERED_AFTER_CRASH,
    BROKEN,
    /** The tests keep failing, perhaps only because of what their own interrupted run has left. */
    UNCLEAR,
    /** The tests do not pass reliably even without a fault. */
    UNUSABLE_TESTS
  }

  /** Returns the result in a history, if its trial got that far. */
  public static Optional<RecoveryResult> in(History history) {
    return history.events().stream()
        .filter(event -> event.operation().f().equals(FUNCTION))
        .findFirst()
        .map(event -> Json.JSON.convertValue(event.operation().value(), RecoveryResult.class));
  }

  Operation asOperation() {
    return new Operation(FUNCTION, null, Json.JSON.convertValue(this, Object.class));
  }
}
