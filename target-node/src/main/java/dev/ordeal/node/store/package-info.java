/**
 * The key-value state machine. Read {@link dev.ordeal.node.store.Op}, {@link
 * dev.ordeal.node.store.Outcome} and {@link dev.ordeal.node.store.KeyValueStore} first. It does not
 * depend on ballots, messages, time or files, so the same commands in the same order give the same
 * state, replies and hash on every replica.
 */
package dev.ordeal.node.store;
