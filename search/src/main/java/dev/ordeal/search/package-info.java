/**
 * A whole search, as {@code explore}, a night and JUnit run it. Read first: {@link
 * dev.ordeal.search.ClusterSearch}; {@link dev.ordeal.search.Recheck}, which says whether a
 * scenario still fails; and {@code Triage}, which tells new failures from known ones.
 *
 * <p>A trial of real servers takes seconds, so a search has too few trials to leave to chance what
 * they try. It keeps a plan of the cluster sizes, faults, settings and events that it could try,
 * which grows as trials show new events. Shortcuts that save time must not change a result, so each
 * new failure and a sample of the valid trials are repeated without them.
 *
 * <p>An accepted lost write must not hide every other lost write. So a known scenario covers a
 * failure only if it still fails itself, and both need the same kinds of faults, events and
 * settings.
 */
package dev.ordeal.search;
