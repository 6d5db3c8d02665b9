/**
 * Consistent hashing: maps keys to partitions, and partitions to members. Read {@link
 * dev.ordeal.node.ring.Ring} and {@link dev.ordeal.node.ring.ConsistentHashing} first. All
 * functions are pure and give the same results on every node and in every release; test vectors pin
 * the hash.
 */
package dev.ordeal.node.ring;
