package dev.ordeal.report;

/**
 * The effect of one fault on the clients.
 *
 * @param fault the fault
 * @param before the operations invoked in the five seconds before it, while no fault was in force
 * @param during the operations invoked from the beginning of the injection to the end of the
 *     healing
 * @param after the operations invoked in the five seconds after it, while no fault was in force
 * @param firstOkAfterBeginNanos the time from the beginning of the injection to the first success
 *     of a later operation, or {@link FaultWindow#NEVER}
 * @param firstOkAfterHealNanos the time from the end of the healing to the first success of a later
 *     operation, without a rest of all clients of over a second before it, or {@link
 *     FaultWindow#NEVER}
 * @param longestWithoutOkNanos the longest period without a success during the fault
 */
public record FaultAvailability(
    FaultWindow fault,
    OperationCounts before,
    OperationCounts during,
    OperationCounts after,
    long firstOkAfterBeginNanos,
    long firstOkAfterHealNanos,
    long longestWithoutOkNanos) {}
