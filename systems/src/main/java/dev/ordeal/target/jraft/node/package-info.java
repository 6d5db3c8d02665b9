/**
 * The server that makes a node of SOFAJRaft: a map of keys, replicated by the library, and a port
 * for clients. Its process has only the library and these classes, so nothing here uses Ordeal.
 * Read first: {@link dev.ordeal.target.jraft.node.JRaftServer}.
 */
package dev.ordeal.target.jraft.node;
