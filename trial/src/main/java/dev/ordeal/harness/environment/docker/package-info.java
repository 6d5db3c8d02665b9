/**
 * Runs a cluster in containers. Each node has two: one runs the target's process, and the other
 * holds the node's network. The network container survives every kill, so the node keeps its
 * address, and packet rules are in force before a restarted process sends anything. Start with
 * {@link dev.ordeal.harness.environment.docker.DockerEnvironment}, {@link
 * dev.ordeal.harness.environment.docker.NodeNetwork}, {@link
 * dev.ordeal.harness.environment.docker.NodeContainer} and {@link
 * dev.ordeal.harness.environment.docker.CutLinks}. {@link
 * dev.ordeal.harness.environment.docker.Borrower} builds a cluster from containers that Compose or
 * a test has started. Nothing here depends on a particular target.
 *
 * <p>Only the receiver drops packets, so a cut in one direction leaves the other alone. A probe is
 * a UDP datagram that needs no reply. The receiver counts probes only after a probe that it sent to
 * itself has come through the same queue, so a slow machine is never mistaken for a cut link.
 * Packet loss counts as in force when at least half of the requested share is lost, and as healed
 * below a quarter. When a delay ends, held packets leave at once and in order; a partition drops
 * them.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.environment.docker;
