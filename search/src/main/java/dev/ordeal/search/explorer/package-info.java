/**
 * Searches for failures with many simulated trials, guided by the protocol states that they reach.
 * Read first: {@link dev.ordeal.harness.explore.Explorer}, which runs them on all cores; {@link
 * dev.ordeal.harness.explore.SeedPath}, which identifies a trial; {@link
 * dev.ordeal.harness.explore.TrialParameters}, the parameters that vary.
 */
package dev.ordeal.harness.explore;
