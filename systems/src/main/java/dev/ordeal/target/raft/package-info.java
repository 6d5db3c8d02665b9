/**
 * What targets of Raft libraries share. A library has no server, so each node runs a small one of
 * ours: it replicates a {@link dev.ordeal.target.raft.TextMap} and answers lines at a {@link
 * dev.ordeal.target.raft.ClientPort}, which {@link dev.ordeal.target.raft.RaftClient} sends.
 */
package dev.ordeal.target.raft;
