/**
 * jgroups-raft as a system to test. It is a library, so its nodes run a small server of our own, in
 * {@code dev.ordeal.target.jgroups.node}. Read first: {@link
 * dev.ordeal.target.jgroups.JGroupsRaftTarget} for how nodes are started, then {@code RaftClient}
 * for what an operation does.
 */
package dev.ordeal.target.jgroups;
