/**
 * The target {@code paxos} in the simulator: its real protocol core, log and codecs, driven under
 * the contract of {@code dev.ordeal.node.paxos}. Read {@link
 * dev.ordeal.harness.target.paxos.sim.SimulatedPaxos} first. This is the only package of the
 * harness that calls the node's code.
 */
package dev.ordeal.harness.target.paxos.sim;
