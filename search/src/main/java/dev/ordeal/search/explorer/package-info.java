/**
 * Searches for failures with many simulated trials, guided by the protocol states that they reach.
 * Read first: {@link dev.ordeal.search.explorer.Explorer}, which runs them on all cores; {@link
 * dev.ordeal.search.explorer.SeedPath}, which identifies a trial; {@link
 * dev.ordeal.search.explorer.TrialParameters}, the parameters that vary.
 */
package dev.ordeal.search.explorer;
