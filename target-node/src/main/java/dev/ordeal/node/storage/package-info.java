/**
 * The write-ahead log of a node.
 *
 * <p>Read first: {@link dev.ordeal.node.storage.Disk} (the contract of the storage), {@link
 * dev.ordeal.node.storage.Wal} (appending), {@link dev.ordeal.node.storage.WalRecovery} (reading
 * after a restart) and {@link dev.ordeal.node.storage.RecoveryRule} (handling damage).
 *
 * <p>Records are opaque bytes here; {@code dev.ordeal.node.wire} encodes them. This package does
 * not depend on the protocol, and uses no threads or sockets.
 */
package dev.ordeal.node.storage;
