/**
 * Apache Ratis as a system to test. It is a library, so its nodes run a small server of our own, in
 * {@code dev.ordeal.target.ratis.node}. Read first: {@link dev.ordeal.target.ratis.RatisTarget}.
 *
 * <p>With {@code apply=late}, Ratis 3.3.0 gives stale reads without any fault. By its source,
 * {@code StateMachineUpdater.applyLog} releases waiting reads at an entry of its own, although
 * earlier commands are still pending.
 */
package dev.ordeal.target.ratis;
