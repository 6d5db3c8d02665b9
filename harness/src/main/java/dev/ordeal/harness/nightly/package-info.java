/**
 * Nightly runs: a matrix of trials under a time budget, split over machines, with the failures of
 * earlier runs first and a comparison of the results with those runs. Read first: {@link
 * dev.ordeal.harness.nightly.Nightly}.
 */
package dev.ordeal.harness.nightly;
