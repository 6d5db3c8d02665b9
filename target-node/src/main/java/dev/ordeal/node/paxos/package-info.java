/**
 * The protocol core: Multi-Paxos as step functions, without any I/O.
 *
 * <p>Read {@link dev.ordeal.node.paxos.NodeCore} (all groups of a node and the routing of
 * requests), {@link dev.ordeal.node.paxos.Replica} (one group), {@link
 * dev.ordeal.node.paxos.Message}, {@link dev.ordeal.node.paxos.Input} and {@link
 * dev.ordeal.node.paxos.Output} first. This package uses no threads, clocks, sockets, files,
 * loggers or global randomness: time and a seeded random generator are arguments.
 *
 * <p>The protocol:
 *
 * <ul>
 *   <li>Phase 1 covers all slots of a group at once. For each reported slot, a new leader proposes
 *       the value with the highest ballot. It then proposes a no-op as its barrier.
 *   <li>No gaps: an acceptor accepts an entry only if all lower slots are chosen or accepted at the
 *       same ballot. So an acknowledgement can cover all slots up to a number.
 *   <li>Pre-vote: a node asks its peers for their votes before it starts an election. So a node
 *       that returns from a partition does not depose a healthy leader. A node that lacks more than
 *       64 chosen entries gets no votes, because it would first have to catch up.
 *   <li>Snapshots: in memory, a group keeps its last 4096 chosen entries, or 4 MiB of them. A peer
 *       that needs older ones gets the whole state instead, part by part.
 *   <li>Index reads: each round of heartbeats has a number, the probe. A read needs a round that
 *       began after it arrived. The leader answers once a quorum has acknowledged that probe and
 *       the leader has applied everything that was chosen when the read arrived, including its
 *       barrier. Reads that arrive during a round share the next one. In a group of three, the
 *       question of a follower takes the place of the round.
 *   <li>Hand-over: a leader that hands over gives up its lease before it tells the others. They
 *       forget its heartbeats, which otherwise keep them from voting for another node for 300 ms.
 *   <li>Step-down: a leader that steps down answers {@code unknown} for every command that it has
 *       proposed, because the next leader may still get it chosen.
 *   <li>Heartbeats: a node sends the heartbeats of all its groups at the same time, every 50 ms.
 *       All messages to one peer in one turn of its loop share a frame. {@code
 *       ordeal_peer_messages_total} and {@code ordeal_peer_frames_total} count both.
 * </ul>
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
 */
package dev.ordeal.node.paxos;
