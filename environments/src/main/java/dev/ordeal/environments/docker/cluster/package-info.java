/**
 * Talks to a container engine, and runs the nodes of a cluster in its containers. A node that
 * Ordeal creates has two: one runs the target's process, and the other holds the node's network.
 * The network container survives every kill, so the node keeps its address, and packet rules are in
 * force before a restarted process sends anything. Start with {@code ClusterLauncher}, {@code
 * NodeNetwork}, {@code NodeContainer} and {@code CutLinks}.
 *
 * <p>Only the receiver drops packets, so a cut in one direction leaves the other alone. A probe is
 * a UDP datagram that needs no reply. The receiver counts probes only after a probe that it sent to
 * itself has come through the same queue, so a slow machine is never mistaken for a cut link.
 * Packet loss counts as in force when at least half of the requested share is lost, and as healed
 * below a quarter. When a delay ends, held packets leave at once and in order; a partition drops
 * them.
 */
package dev.ordeal.environments.docker.cluster;
