/**
 * The server that makes a node of jgroups-raft: a map of keys, replicated by the library, and a
 * port for clients. Its process has only the library and these classes, so nothing here uses
 * Ordeal. Read first: {@link dev.ordeal.target.jgroups.node.RaftServer}.
 */
package dev.ordeal.target.jgroups.node;
