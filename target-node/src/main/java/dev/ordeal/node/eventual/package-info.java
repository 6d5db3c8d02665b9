/**
 * A keyspace without consensus, beside the linearizable one: the last write wins, by its stamp.
 *
 * <p>The owners of a key are the nodes with a replica of its partition. Each of them accepts reads
 * and writes, even if it reaches no other owner. It stores a write in its log, answers, and then
 * tells the other owners. {@link dev.ordeal.node.eventual.AntiEntropy} repairs what such a message
 * missed. Read {@link dev.ordeal.node.eventual.EventualKeys} first, then {@link
 * dev.ordeal.node.eventual.EventualRules} for the decisions that keep its promises.
 *
 * <p>Like the protocol core, this package uses no threads, clocks, files or global randomness.
 *
 * <p>A tombstone is dropped once all owners have it on their disks. A node refuses stamps that are
 * more than a minute ahead of its clock. A node that owns no replica forwards requests, and keeps
 * using one owner until that owner has been silent for two seconds. The owners are those of the
 * first placement.
 */
package dev.ordeal.node.eventual;
