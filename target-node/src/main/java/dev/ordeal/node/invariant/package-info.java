/**
 * The invariants of the whole cluster, and the checker that watches them.
 *
 * <p>Read first: {@link dev.ordeal.node.invariant.ProtocolInvariant} (the invariants in one
 * sentence each), {@link dev.ordeal.node.invariant.NodeObserver} (which events a driver must
 * report, and when) and {@link dev.ordeal.node.invariant.InvariantChecker} (the whole cluster).
 * Most invariants have a class of their own, such as {@code ReadsAreFresh}. The checker returns a
 * broken invariant as a {@link dev.ordeal.node.invariant.Violation} and never throws it.
 */
package dev.ordeal.node.invariant;
