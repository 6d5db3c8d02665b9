/**
 * Follows up a simulated failure: on real processes ({@link dev.ordeal.harness.confirm.Confirming})
 * and in other versions ({@link dev.ordeal.harness.confirm.VersionSweep}). A {@code ReplayPlan}
 * finds out what the simulation did and waited for, and a {@code RealReplay} replays that on real
 * nodes.
 *
 * <p>The same steps by the clock would seldom fail again, because real nodes may elect another
 * leader or take longer to start. So each step waits until the real cluster has reached the state
 * that the simulated one had, and the real leader takes the place of the simulated leader.
 */
package dev.ordeal.harness.confirm;
