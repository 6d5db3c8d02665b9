/**
 * A whole search, as {@code explore}, a night and JUnit run it. Read first: {@link
 * dev.ordeal.harness.search.ClusterSearch}; {@link dev.ordeal.harness.search.Recheck}, which says
 * whether a scenario still fails; and {@code Triage}, which tells new failures from known ones.
 */
package dev.ordeal.harness.search;
