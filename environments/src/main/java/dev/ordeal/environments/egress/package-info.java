/**
 * Keeps track of what the real copies of a stack send to hosts outside, and does no I/O. Read
 * {@link dev.ordeal.harness.environment.egress.EgressPolicy} first.
 */
package dev.ordeal.harness.environment.egress;
