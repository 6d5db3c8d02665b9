/**
 * A whole search, as {@code explore}, a night and JUnit run it. Read first: {@link
 * dev.ordeal.harness.search.ClusterSearch}; {@link dev.ordeal.harness.search.Recheck}, which says
 * whether a scenario still fails; and {@code Triage}, which tells new failures from known ones.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.search;
