/**
 * Learns the requests of a stack's tests, so that Ordeal can send them as a user of its own.
 *
 * <p>A {@code Learner} turns the requests of one run into {@code Step}s. A second run only shows
 * which of their values change, so the tests may come in any order. A {@code Script} divides the
 * steps into {@code Flow}s, and {@code FlowTrials} keep what gets its usual answers from the stack.
 * Values and bodies stay in memory.
 */
package dev.ordeal.recovery.flows;
