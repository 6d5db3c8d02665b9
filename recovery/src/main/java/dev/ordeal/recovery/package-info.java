/**
 * Decides whether a stack recovers. {@code RecoveryRule} is the rule, {@code ServiceFault} has the
 * columns of the table, and the package {@code table} fills it. A {@code Rule} sees only {@code
 * Observation}s; {@code RecoveryCheck} in the package {@code check} makes them in containers.
 *
 * <p>After a failure, services are restarted one after another until the tests pass. The last
 * restart may only have coincided with the repair, so the fault is repeated with that restart alone
 * before the service is called stuck. An interrupted test run can leave damage of its own. If no
 * restart helps, the fault must therefore do the same damage with no test run near it.
 */
package dev.ordeal.recovery;
