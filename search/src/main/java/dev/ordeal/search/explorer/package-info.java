/**
 * The inner loop of a search, which chooses its simulated trials and runs them. Read first: {@link
 * dev.ordeal.search.explorer.Explorer}, which runs them on all cores; {@link
 * dev.ordeal.search.explorer.SeedPath}, which identifies a trial; {@link
 * dev.ordeal.search.explorer.TrialParameters}, the parameters that vary.
 */
package dev.ordeal.search.explorer;
