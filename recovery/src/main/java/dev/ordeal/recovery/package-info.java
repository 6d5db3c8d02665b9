/**
 * Decides whether a stack recovers. {@code RecoveryRule} is the rule, {@code ServiceFault} has the
 * columns of the table, and the package {@code table} fills it. A {@code Rule} sees only {@code
 * Observation}s; {@code RecoveryCheck} in the package {@code check} makes them in containers.
 */
package dev.ordeal.recovery;
