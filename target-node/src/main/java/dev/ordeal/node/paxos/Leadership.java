package dev.ordeal.node.paxos;

import java.util.ArrayList;
import java.util.List;

/**
 * The leadership of one ballot, from the end of phase 1 until the leader steps down.
 *
 * <p>It first proposes again the entries that a quorum reported, then a barrier of its own. Once
 * the barrier is chosen, everything that earlier leaders had chosen is applied here.
 *
 * <p>It also changes the members of the group, by an entry that ends the epoch. It proposes nothing
 * after that entry, and ends once it is chosen. If only another member should lead, it stops
 * proposing, and hands over once all its proposals are chosen.
 */
final class Leadership {

  /**
   * A leader hands over to the member that should lead once that has been reachable for this time,
   * by default 5 s. So a node that fails again and again does not lead.
   */
  private static final int HANDOVER_HEARTBEATS = 100;

  private final Membership membership;
  private final Timing timing;
  private final HeartbeatSchedule heartbeats;
  private final Rules rules;
  private final Ballot ballot;
  private final Log log;
  private final Learner learner;
  private final Outbox out;
  private final AcceptPhase acceptPhase;
  private final CommandQueue calls;
  private final ProbeRounds rounds;
  private final IndexReads reads;

  private final PeerContacts contacts;
  private final long barrier;
  private long heartbeatAt;

  /** Whether a present or next member has said that it has no vote, and when it last did. */
  private boolean hasHeardSilent;

  private long silentAt;

  /** The change of members that is being prepared, or null. */
  private MembersChange change;

  /** Whether the entry that ends the epoch is proposed. */
  private boolean isEnding;

  /** The member to which this leader hands over, or null. Nothing is proposed from then on. */
  private String successor;

  Leadership(
      Membership membership,
      NodeSettings settings,
      HeartbeatSchedule heartbeats,
      Rules rules,
      PreparePhase won,
      Log log,
      Acceptor acceptor,
      Learner learner,
      Outbox out,
      long now) {
    this.membership = membership;
    this.timing = settings.timing();
    this.heartbeats = heartbeats;
    this.rules = rules;
    this.ballot = won.ballot();
    this.log = log;
    this.learner = learner;
    this.out = out;
    this.acceptPhase = new AcceptPhase(membership, rules, ballot, log, acceptor, out);
    this.calls = new CommandQueue(rules, out);
    this.rounds = new ProbeRounds(membership, timing, settings.reads(), rules);
    this.reads = new IndexReads(membership, rules, ballot, learner.store(), out, rounds);
    this.contacts = new PeerContacts(membership, timing.guardNanos(), now);
    List<Entry> entries = won.entriesToPropose(log);
    // Later entries in this log belong to an earlier epoch, or follow the end of this one.
    log.cut(log.chosen() + entries.size());
    this.isEnding = entries.stream().anyMatch(each -> each.kind() == Entry.Kind.CONFIGURE);
    if (!isEnding || rules.proposesAfterTheEnd()) {
      boolean canBegin = settings.allNodesAreNew() && !learner.store().hasVersions();
      entries.add(canBegin ? new Entry.BeginVersions() : new Entry.Noop());
    }
    this.barrier = log.chosen() + entries.size();
    this.heartbeatAt = heartbeats.after(now);
    acceptPhase.propose(log.chosen() + 1, entries);
  }

  Ballot ballot() {
    return ballot;
  }

  long wakeAt() {
    return heartbeatAt;
  }

  int pending() {
    return calls.size() + reads.size();
  }

  /** Whether this leader may answer reads, and no other node can lead now. */
  boolean hasLease(long now) {
    return log.chosen() >= barrier && rounds.hasLease(now);
  }

  void submit(Call call, long now) {
    if (call.request().isLogged()) {
      calls.enqueue(call);
    } else {
      reads.submit(call, slotReadNeeds(), now);
    }
  }

  void onAskReadSlot(String from, Message.AskReadSlot ask, long now) {
    reads.submit(from, ask, slotReadNeeds(), now);
  }

  private long slotReadNeeds() {
    return rules.slotReadNeeds(log.chosen(), barrier);
  }

  void onAccepted(String from, Message.Accepted accepted, long now) {
    if (accepted.ballot().equals(ballot)) {
      contacts.heard(from, now);
      acceptPhase.onAccepted(from, accepted.upTo());
    }
  }

  void onHeartbeatAck(String from, Message.HeartbeatAck ack, long now) {
    if (ack.ballot().equals(ballot)) {
      if (ack.probe() == Message.HeartbeatAck.SILENT) {
        hasHeardSilent = true;
        silentAt = now;
        return;
      }
      contacts.heard(from, now);
      rounds.onAcknowledged(from, ack.probe(), now);
      if (change != null) {
        change.onHeartbeatAck(from, ack.chosenUpTo(), now);
      }
    }
  }

  /** A peer refused this ballot. The caller steps down afterwards. */
  void onNack(String from, long now) {
    if (rules.countsAsAccepted(Message.Kind.NACK)) {
      acceptPhase.onAccepted(from, log.last());
      advance(now);
    }
    if (rules.countsAsConfirmation(Message.Kind.NACK)) {
      rounds.onAcknowledged(from, rounds.last(), now);
      advance(now);
    }
  }

  /**
   * Sends a lagging peer the chosen entries. If they close its gap, also sends the open proposals,
   * so that the next ones fit onto its log.
   */
  void onLearn(String from, Message.Learn learn, long now) {
    learner.onLearn(from, learn, now);
    boolean isNear = learn.fromSlot() + Limits.BATCH_ENTRIES > log.chosen();
    if (isNear && membership.isMember(from)) {
      acceptPhase.send(from, log.chosen() + 1);
    }
  }

  /**
   * Prepares a change of members if these are not the current ones. If they are, but another one
   * should lead, hands over to that one after a while.
   *
   * <p>While a member has no vote, only prepares the next epoch, with the same members: it will
   * vote there, or in the one after it.
   *
   * @param wanted the members that the group should have, the one that should lead first
   */
  void want(List<String> wanted, long now) {
    boolean isSilent = hasSilent(now);
    List<String> members = isSilent ? members() : wanted;
    if (hasMembers(members) && !isSilent) {
      change = null;
      if (mayHandOverTo(members.get(0), now)) {
        successor = members.get(0);
      }
    } else if (change == null || !change.next().equals(members)) {
      change = new MembersChange(membership, members, rules, timing.guardNanos());
    }
  }

  private boolean mayHandOverTo(String next, long now) {
    return !isChanging()
        && log.chosen() >= barrier
        && acceptPhase.isNear(next)
        && contacts.isSteady(next, HANDOVER_HEARTBEATS * timing.heartbeatNanos(), now);
  }

  /** Whether the successor can lead, because everything that this leader proposed is chosen. */
  boolean isHandedOver() {
    return successor != null && log.chosen() == log.last();
  }

  /** Tells the members that this leader has ended. The caller steps down at once. */
  void announceSuccessor() {
    Message handOver = new Message.HandOver(membership.group(), ballot, successor);
    membership.peers().forEach(peer -> out.send(peer, handOver));
  }

  /** Whether a member has said recently that it has no vote. */
  boolean hasSilent(long now) {
    return hasHeardSilent && now - silentAt <= timing.guardNanos();
  }

  /** Whether these are the members of the group, in any order. */
  boolean hasMembers(List<String> names) {
    List<String> members = membership.members();
    return names.size() == members.size() && members.containsAll(names);
  }

  /** The members of the group, this leader first. */
  List<String> members() {
    List<String> members = new ArrayList<>(List.of(membership.self()));
    members.addAll(membership.peers());
    return members;
  }

  /** Whether a change of members or of the leader has begun. */
  boolean isChanging() {
    return change != null || isEnding || successor != null;
  }

  void tick(long now) {
    calls.expire(now);
    reads.expire(now);
    if (now >= heartbeatAt) {
      learner.trim(now);
      heartbeatAt = heartbeats.after(now);
      sendHeartbeats(now);
      acceptPhase.repeat(peer -> contacts.isReachable(peer, now));
    }
  }

  /** Whether too few members were heard within the maximum election timeout (check-quorum). */
  boolean hasLostQuorum(long now) {
    int heard = contacts.heardWithin(timing.electionTimeoutNanosMax(), now);
    return heard + 1 < rules.quorum(membership.members().size());
  }

  /** Chooses, proposes and answers whatever the acknowledgements so far allow. */
  void advance(long now) {
    long accepted = acceptPhase.acceptedByQuorum();
    if (accepted > log.chosen()) {
      learner.choose(accepted, calls::applied);
    }
    if (learner.store().configuration().epoch() > membership.epoch()) {
      // The next epoch may have begun elsewhere, so this leader may answer no more reads.
      return;
    }
    proposeChange(now);
    proposeQueued();
    reads.serve();
    if (reads.wantsRound()) {
      sendHeartbeats(now);
    }
  }

  /** Tells the members that the epoch has ended, so that the next ones need not find out. */
  void announceEnd(long now) {
    sendHeartbeats(now);
  }

  /** Answers every call and ends the leadership. */
  void abandon() {
    calls.abandon();
    reads.abandon();
  }

  private void proposeChange(long now) {
    boolean isReady =
        change != null
            && successor == null
            && log.chosen() >= barrier
            && change.isReady(log.chosen(), now);
    if (isReady && (!isEnding || rules.mayChangeMembersTwice())) {
      isEnding = true;
      acceptPhase.propose(log.last() + 1, List.of(new Entry.Configure(change.next())));
    }
  }

  private void proposeQueued() {
    if (calls.isQueueEmpty() || successor != null || (isEnding && !rules.proposesAfterTheEnd())) {
      return;
    }
    long firstSlot = log.last() + 1;
    long bytes = acceptPhase.openBytes();
    List<Entry> batch = new ArrayList<>();
    while (!calls.isQueueEmpty()
        && batch.size() < Limits.BATCH_ENTRIES
        && acceptPhase.hasRoomFor(calls.nextEntry(), batch.size(), bytes)) {
      Entry entry = calls.nextEntry();
      bytes += Limits.sizeOf(entry);
      calls.propose(firstSlot + batch.size());
      batch.add(entry);
    }
    if (!batch.isEmpty()) {
      acceptPhase.propose(firstSlot, batch);
    }
  }

  private void sendHeartbeats(long now) {
    Message heartbeat =
        new Message.Heartbeat(membership.group(), ballot, log.chosen(), rounds.begin(now));
    for (String peer : membership.peers()) {
      out.send(peer, heartbeat);
    }
    if (change != null) {
      change.joining().forEach(each -> out.send(each, heartbeat));
    }
  }
}
