/**
 * The server that makes a node of jgroups-raft: a map of keys, replicated by the library, and a
 * port for clients. Its process has only the library and these classes, so nothing here uses
 * Ordeal. Read first: {@link dev.ordeal.target.jgroups.node.RaftServer}.
 *
 * <p>The protocols are those of the library's {@code raft.xml}, with TCP and without {@code
 * FD_SOCK}, so a killed node is noticed as late as one that was cut off. The connect time-out is
 * short, since with JGroups' default, retransmissions to a node that is cut off block all other
 * messages. The log is a {@code FileBasedLog}, since LevelDB is native code.
 */
package dev.ordeal.target.jgroups.node;
