package dev.ordeal.node.paxos;

import dev.ordeal.node.store.Outcome;
import dev.ordeal.node.store.StoreImage;
import dev.ordeal.node.store.StoreRules;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * The decisions that make Multi-Paxos safe, as pure functions.
 *
 * <p>Everything else in this package is bookkeeping around them. {@link #PAXOS} are the correct
 * rules. To test the harness itself, a node can be given rules in which one decision is wrong.
 */
public class Rules implements StoreRules {

  /** The correct rules of Multi-Paxos. */
  public static final Rules PAXOS = new Rules();

  /** For subclasses that replace a decision. */
  protected Rules() {}

  // Ballots and quorums.

  /** The size of a quorum. Any two quorums must share a member. */
  public int quorum(int members) {
    return members / 2 + 1;
  }

  /** The next ballot of a node: higher than every round that it has seen. */
  public Ballot next(long highestRoundSeen, String node) {
    return new Ballot(highestRoundSeen + 1, node);
  }

  /**
   * The highest round that a node has seen before a restart, as far as its disk tells. A node must
   * never lead the same ballot twice, because it could then propose two values for one slot.
   */
  public long roundSeenBefore(Ballot recoveredPromise) {
    return recoveredPromise.round();
  }

  /**
   * The epochs, group by group, up to which a node keeps silent because it has lost or deleted its
   * data: those in which it may have voted. Otherwise it could vote twice.
   */
  public List<Integer> epochsWithoutVote(List<Integer> forgotten) {
    return forgotten;
  }

  // Phase 1.

  /**
   * Phase 1b: an acceptor promises no ballot below its promise (Paxos Made Simple, P1a). Ballots
   * include the node, so two nodes cannot get a promise for the same one.
   */
  public boolean mayPromise(Ballot promised, Ballot asked) {
    return !asked.isBelow(promised);
  }

  /** The records that must be durable before a promise is sent. */
  public List<LogRecord> recordsOfPromise(int group, Ballot ballot) {
    return List.of(new LogRecord.Promised(group, ballot));
  }

  /**
   * Whether a promise counts for the ballot being prepared. A promise of an earlier ballot does not
   * report what was accepted since then, and does not bind its sender at the new ballot.
   */
  public boolean countsPromise(Ballot preparing, Ballot promised) {
    return promised.equals(preparing);
  }

  /**
   * The number of promises, including its own, that a node needs before it proposes at a new
   * ballot. A node that has led before needs a new quorum too, because others may have led in
   * between.
   */
  public int promisesNeeded(int members, boolean hasLed) {
    return quorum(members);
  }

  /**
   * Phase 2a: the entry that a new leader must propose for a slot (Paxos Made Simple, P2c). It is
   * the reported entry with the highest ballot. If no promise reports one, the leader may choose
   * the entry.
   */
  public Entry propose(List<AcceptedEntry> reports) {
    return reports.stream()
        .max(Comparator.comparing(AcceptedEntry::ballot))
        .map(AcceptedEntry::entry)
        .orElseGet(Entry.Noop::new);
  }

  /**
   * Whether a leader may propose a change of members while another one is open. It may not: the
   * first one ends the epoch, so its members have no say in the next one.
   */
  public boolean mayChangeMembersTwice() {
    return false;
  }

  /**
   * Whether a leader proposes entries after the one that ends its epoch. It must not, because those
   * slots belong to the members of the next epoch. A new leader drops such entries if promises
   * report them. None of them was chosen, since the leader that proposed the end proposed nothing
   * after it.
   */
  public boolean proposesAfterTheEnd() {
    return false;
  }

  // Phase 2.

  /**
   * Phase 2b: an acceptor accepts nothing below its promise.
   *
   * @param accepted the highest ballot of any acceptance; the correct rule ignores it
   */
  public boolean mayAccept(Ballot promised, Ballot accepted, Ballot asked) {
    return !asked.isBelow(promised);
  }

  /**
   * The promise of an acceptor that has accepted an entry. Accepting implies a promise of that
   * ballot, even if the acceptor never received its Prepare.
   */
  public Ballot promiseAfterAccepting(Ballot promised, Ballot accepted) {
    return promised.isBelow(accepted) ? accepted : promised;
  }

  /**
   * Whether a node votes in an epoch that its log has not reached. It must not, because it lacks a
   * part of the state, and does not know whether it has a vote.
   */
  public boolean votesAhead() {
    return false;
  }

  /**
   * The promise of an acceptor whose log has reached an epoch. It refuses all earlier ones, because
   * it may have lost its votes there with its disk.
   */
  public Ballot promiseInEpoch(Ballot promised, int epoch) {
    return promised.epoch() < epoch ? Ballot.floor(epoch) : promised;
  }

  /**
   * The prefix rule: whether entries from {@code firstSlot} on may be accepted. There must be no
   * gap below them, so that one slot number can acknowledge all slots up to it.
   *
   * @param prefix the last slot up to which every slot is chosen or accepted at the entries' ballot
   * @param last the last slot that holds any entry
   */
  public boolean fitsOnto(long firstSlot, long prefix, long last) {
    return firstSlot <= prefix + 1;
  }

  /** The slot that an acceptor acknowledges; for the parameters see {@link #fitsOnto}. */
  public long acknowledges(long prefix, long last) {
    return prefix;
  }

  /** Whether a leader may count its own acceptance of a slot towards the quorum. */
  public boolean countsOwnAcceptance(boolean durable) {
    return durable;
  }

  /** Whether an answer to a proposal counts as an acceptance. A {@link Message.Nack} does not. */
  public boolean countsAsAccepted(Message.Kind answer) {
    return answer == Message.Kind.ACCEPTED;
  }

  /**
   * The ticket that a message must wait for if it claims something about this node's disk. If the
   * message left earlier, a crash could make the claim false.
   */
  public long ticketOfClaim(long lastTicket) {
    return lastTicket;
  }

  // Learning.

  /**
   * Whether a follower's entry is the one that its leader knows to be chosen. Only an entry that
   * was accepted at the leader's own ballot is surely the same.
   */
  public boolean holdsTheChosen(Ballot accepted, Ballot leading) {
    return accepted.equals(leading);
  }

  /**
   * Whether a follower may skip a chosen slot whose entry it lacks. It never may, because the
   * missing entry can change the effect of later ones.
   */
  public boolean mayPassHole() {
    return false;
  }

  // Snapshots.

  /**
   * Whether the old log may be dropped when a snapshot starts. It may not: if a crash interrupts
   * the snapshot, the state is lost.
   */
  public boolean dropsLogAtStart() {
    return false;
  }

  /**
   * The first ticket of the log that a complete snapshot does not replace. It is that of its
   * beginning, because other records were written between its parts.
   */
  public long neededAfterSnapshot(long firstTicket, long lastTicket) {
    return firstTicket;
  }

  /**
   * Whether a node may delete the data of a group that it has left. The next members must have it
   * first. A node also waits a while, in case it joins again.
   *
   * @param hasSuccessors whether the next members have had an entry chosen, so that a majority of
   *     them has everything before it
   * @param isLongAgo whether the node left long ago
   */
  public boolean mayDelete(boolean hasSuccessors, boolean isLongAgo) {
    return hasSuccessors && isLongAgo;
  }

  /**
   * The image from which the next part of a snapshot is sent. It must be the same for all parts,
   * because a peer would otherwise get a half of a transaction.
   *
   * @param begun the image from which the first part was sent
   * @param current returns the present state
   */
  public StoreImage imageToSend(StoreImage begun, Supplier<StoreImage> current) {
    return begun;
  }

  /**
   * Whether a snapshot contains the replies to the last requests of clients. It must, because a
   * retry would be executed again by a replica that was restored from it.
   */
  public boolean keepsRepliesInSnapshots() {
    return true;
  }

  // Reads.

  /**
   * The slot that must be applied before an index read. It covers everything that this leader knows
   * to be chosen, and its barrier, which covers everything that earlier leaders had chosen.
   */
  public long slotReadNeeds(long chosen, long barrier) {
    return Math.max(chosen, barrier);
  }

  /**
   * The probe number of a new read. It must be new, because a peer may have acknowledged an earlier
   * probe before the read arrived.
   *
   * @param lastSent the last probe number
   * @param confirmed the last probe number that a quorum has acknowledged
   */
  public long probeFor(long lastSent, long confirmed) {
    return lastSent + 1;
  }

  /** Whether a quorum has confirmed the leader since the read arrived. */
  public boolean confirmsRead(long probeOfRead, long probeOfQuorum) {
    return probeOfQuorum >= probeOfRead;
  }

  /**
   * Whether a read may reuse the confirmation of an earlier read of the same slot. It never may,
   * because another leader may have had more entries chosen since then.
   *
   * @param neededSlot the slot that the read needs
   * @param confirmed the highest slot that a confirmed read needed
   */
  public boolean mayReuseConfirmation(long neededSlot, long confirmed) {
    return false;
  }

  /** Whether an answer to a probe confirms the leader. A {@link Message.Nack} does not. */
  public boolean countsAsConfirmation(Message.Kind answer) {
    return answer == Message.Kind.HEARTBEAT_ACK;
  }

  /** Whether a follower that asks for a read slot is all the confirmation that a leader needs. */
  public boolean isQuorumWithOneFollower(int members) {
    return quorum(members) <= 2;
  }

  /** Whether a replica may answer a read that needs a slot. It must have applied that slot. */
  public boolean mayRead(long neededSlot, long appliedSlot) {
    return neededSlot <= appliedSlot;
  }

  // Leases.

  /**
   * The length of a leader's lease on its own clock. It must end before the guard of any peer does,
   * even if the leader's clock is as slow as clocks can be, and the peer's clock as fast.
   *
   * @param guardNanos how long peers vote for nobody else
   * @param driftPercent how much faster or slower than real time a clock may run
   */
  public long leaseNanos(long guardNanos, int driftPercent) {
    return guardNanos * (100 - driftPercent) / (100 + driftPercent);
  }

  /**
   * The time from which a lease counts. It is when the heartbeats were sent, because a peer's guard
   * may have begun right then.
   */
  public long leaseFrom(long sentAt, long acknowledgedAt) {
    return sentAt;
  }

  /**
   * Whether a node that has just started refuses to vote for the time of a guard. It must, because
   * it may have acknowledged a heartbeat right before it stopped.
   */
  public boolean guardsAfterStart() {
    return true;
  }

  // Clients.

  /**
   * The answer for a client whose call was proposed but not chosen before the leader gave up. The
   * outcome is unknown, because a later leader may still get the entry chosen.
   */
  public Outcome outcomeOfProposed(Outcome.UnknownReason reason) {
    return new Outcome.Unknown(reason);
  }

  /**
   * Whether a replica stores the reply to a command with a request id. Every replica must, because
   * any of them may lead when the client retries, and all must have the same state.
   */
  public boolean keepsReply(boolean leading) {
    return true;
  }
}
