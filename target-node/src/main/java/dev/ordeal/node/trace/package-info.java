/**
 * Traces of real nodes, and the check of the invariants against them after a cluster has ended.
 * Read {@link dev.ordeal.node.trace.TraceWriter} (what a node writes, and when), {@link
 * dev.ordeal.node.trace.TraceCheck} (which invariants the traces can show to be broken) and
 * docs/target-node.md (the format) first.
 *
 * <p>A node traces an event before anything depends on it. So if a node is killed, its trace lacks
 * only events that no other node or client can have seen.
 *
 * <p>This package is internal.
 */
package dev.ordeal.node.trace;
