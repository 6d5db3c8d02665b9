/**
 * The server that makes a node of MicroRaft: a map of keys, replicated by the library, and a port
 * for clients. Read first: {@link dev.ordeal.target.microraft.node.MicroRaftServer}.
 */
package dev.ordeal.target.microraft.node;
