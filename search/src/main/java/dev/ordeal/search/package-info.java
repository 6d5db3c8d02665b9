/**
 * A whole search, as {@code explore}, a night and JUnit run it. Read first: {@link
 * dev.ordeal.search.ClusterSearch}; {@link dev.ordeal.search.Recheck}, which says whether a
 * scenario still fails; and {@code Triage}, which tells new failures from known ones.
 */
package dev.ordeal.search;
