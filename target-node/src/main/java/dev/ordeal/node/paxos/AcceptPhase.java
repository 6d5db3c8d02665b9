package dev.ordeal.node.paxos;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Phase 2 of a ballot: proposes entries in consecutive slots and counts the acknowledgements.
 *
 * <p>An acknowledgement covers every slot up to the one that it names, because acceptors follow the
 * prefix rule. This node's own acceptance counts only once its ticket is durable.
 */
final class AcceptPhase {

  private record OwnAcceptance(long ticket, long upTo) {}

  private final Membership membership;
  private final Rules rules;
  private final Ballot ballot;
  private final Log log;
  private final Acceptor acceptor;
  private final Outbox out;
  private final MemberProgress acknowledged;

  /** In the order of the peers. */
  private final long[] acknowledgedAtLastRepeat;

  private final Deque<OwnAcceptance> undurable = new ArrayDeque<>();
  private long lastAtLastRepeat;

  AcceptPhase(
      Membership membership, Rules rules, Ballot ballot, Log log, Acceptor acceptor, Outbox out) {
    this.membership = membership;
    this.rules = rules;
    this.ballot = ballot;
    this.log = log;
    this.acceptor = acceptor;
    this.out = out;
    this.acknowledged = new MemberProgress(membership, rules);
    this.acknowledgedAtLastRepeat = new long[membership.peers().size()];
  }

  /** Proposes entries from a slot on: accepts them here and sends them to the peers. */
  void propose(long firstSlot, List<Entry> entries) {
    if (!acceptor.accept(ballot, firstSlot, entries)) {
      throw new IllegalStateException(
          "a leader must accept its own proposals: ballot " + ballot + ", slot " + firstSlot);
    }
    undurable.add(new OwnAcceptance(out.lastTicket(), log.last()));
    membership.peers().forEach(peer -> send(peer, firstSlot));
  }

  /** Whether one more entry fits into the window. */
  boolean hasRoomFor(Entry entry, int entriesAhead, long bytesAhead) {
    long slots = log.last() - log.chosen() + entriesAhead;
    return slots < Limits.WINDOW_SLOTS
        && (slots == 0 || bytesAhead + Limits.sizeOf(entry) <= Limits.WINDOW_BYTES);
  }

  /** The approximate size of the entries that are proposed but not chosen. */
  long openBytes() {
    long bytes = 0;
    for (long slot = log.chosen() + 1; slot <= log.last(); slot++) {
      bytes += Limits.sizeOf(log.at(slot).entry());
    }
    return bytes;
  }

  /** Counts an acknowledgement of this ballot. A peer may acknowledge more than this log holds. */
  void onAccepted(String peer, long upTo) {
    acknowledged.raise(peer, Math.min(upTo, log.last()));
  }

  /** Whether a member has accepted almost everything. */
  boolean isNear(String member) {
    return acknowledged.by(member) + Limits.WINDOW_SLOTS >= log.last();
  }

  /** The last slot up to which a quorum has accepted every slot durably. */
  long acceptedByQuorum() {
    while (!undurable.isEmpty()
        && rules.countsOwnAcceptance(out.isDurable(undurable.element().ticket()))) {
      onAccepted(membership.self(), undurable.remove().upTo());
    }
    return acknowledged.byQuorum();
  }

  /**
   * Retransmits to each reachable peer that has acknowledged nothing new since the last call.
   *
   * @param reachable takes the index of a peer
   */
  void repeat(IntPredicate reachable) {
    for (int i = 0; i < acknowledgedAtLastRepeat.length; i++) {
      String peer = membership.peers().get(i);
      long upTo = acknowledged.by(peer);
      boolean stuck = upTo == acknowledgedAtLastRepeat[i];
      if (stuck && upTo < lastAtLastRepeat && reachable.test(i)) {
        send(peer, Math.max(upTo, log.chosen()) + 1);
      }
      acknowledgedAtLastRepeat[i] = upTo;
    }
    lastAtLastRepeat = log.last();
  }

  /** Sends all proposed entries from a slot on, in as many messages as the limits require. */
  void send(String peer, long firstSlot) {
    long slot = firstSlot;
    while (slot <= log.last()) {
      List<Entry> batch = log.batch(slot, log.last());
      out.send(peer, new Message.Accept(membership.group(), ballot, slot, batch, log.chosen()));
      slot += batch.size();
    }
  }
}
