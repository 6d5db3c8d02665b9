/**
 * Follows up a simulated failure: on real processes ({@link dev.ordeal.harness.confirm.Confirming})
 * and in other versions ({@link dev.ordeal.harness.confirm.VersionSweep}). A {@code ReplayPlan}
 * finds out what the simulation did and waited for, and a {@code RealReplay} replays that on real
 * nodes.
 */
package dev.ordeal.harness.confirm;
