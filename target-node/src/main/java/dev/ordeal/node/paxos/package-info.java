/**
 * The protocol core: Multi-Paxos as step functions, without any I/O.
 *
 * <p>Read {@link dev.ordeal.node.paxos.NodeCore} (all groups of a node and the routing of
 * requests), {@link dev.ordeal.node.paxos.Replica} (one group), {@link
 * dev.ordeal.node.paxos.Message}, {@link dev.ordeal.node.paxos.Input} and {@link
 * dev.ordeal.node.paxos.Output} first. This package uses no threads, clocks, sockets, files,
 * loggers or global randomness: time and a seeded random generator are arguments.
 *
 * <p>The driver of a {@code NodeCore} must keep this contract. {@link
 * dev.ordeal.node.paxos.DurabilityGate} implements the fourth rule.
 *
 * <ol>
 *   <li>Inputs are delivered one at a time.
 *   <li>{@link dev.ordeal.node.paxos.Now} is sampled after the input was taken from its queue.
 *   <li>{@code Persist} outputs reach the disk in ticket order.
 *   <li>A {@code Send} or {@code Answer} with {@code afterTicket = t} leaves only once ticket t is
 *       durable; 0 means at once.
 *   <li>{@code Durable(t)} is delivered once fsync has returned for every ticket up to and
 *       including t.
 *   <li>After a failed write or fsync the node halts. The driver never retries.
 *   <li>A {@code Tick} comes at or after the time of the latest {@code WakeAt}, possibly much
 *       later.
 *   <li>Messages may be lost, duplicated, reordered, and delayed across restarts.
 *   <li>A restarted node is built from exactly the records decoded from disk, in ticket order. Its
 *       incarnation is higher than every earlier one of that node.
 * </ol>
 *
 * <p>This package is internal.
 */
package dev.ordeal.node.paxos;
