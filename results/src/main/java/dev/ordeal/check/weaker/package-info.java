/**
 * Decides promises that are weaker than linearizability, by any model. Read first: {@link
 * dev.ordeal.check.weaker.SequentialConsistency} and {@link dev.ordeal.check.weaker.Staleness}.
 */
package dev.ordeal.check.weaker;
