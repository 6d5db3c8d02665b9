/**
 * Searches for a linearization of the calls on one key, for any model; after Wing and Gong (1993)
 * and Lowe (2017). Read first: {@link dev.ordeal.check.search.Search}, then {@code Problem} for its
 * input and {@link dev.ordeal.check.search.Reductions} for its short cuts.
 */
package dev.ordeal.check.search;
