/**
 * Keeps track of what the real copies of a stack send to hosts outside, and does no I/O. Read
 * {@link dev.ordeal.environments.egress.EgressPolicy} first.
 */
package dev.ordeal.environments.egress;
