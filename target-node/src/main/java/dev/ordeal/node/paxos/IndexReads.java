package dev.ordeal.node.paxos;

import dev.ordeal.node.store.KeyValueStore;
import dev.ordeal.node.store.Outcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * The reads of one leadership that need no slot in the log (ReadIndex; Ongaro's thesis, section
 * 6.4, with numbered probes).
 *
 * <p>Each read waits for a round of heartbeats that began after the read arrived. Once a quorum has
 * acknowledged that round at this ballot, no higher ballot can have had anything chosen before the
 * read arrived. Everything chosen by then was therefore chosen at this ballot or below its barrier,
 * and is part of the state once slot {@code neededSlot} is applied. Reads that arrive during a
 * round share the next one.
 *
 * <p>A read by lease needs no round: until the lease ends, no other node can become leader. Nor
 * does the question of a follower in a group of up to three. That follower still followed this
 * ballot after its reads had arrived, and with the leader it is a quorum.
 */
final class IndexReads {

  /** The probe of a read that needs no confirmation. */
  private static final long NO_PROBE = 0;

  /**
   * A read that waits.
   *
   * @param call the call of a client; null if a follower asks for a slot
   */
  private record WaitingRead(Call call, Runnable answer, long neededSlot, long probe) {}

  private final Membership membership;
  private final Rules rules;
  private final Ballot ballot;
  private final KeyValueStore store;
  private final Outbox out;
  private final ProbeRounds rounds;
  private final Deque<WaitingRead> waiting = new ArrayDeque<>();
  private long neededProbe;
  private long confirmedSlot;

  IndexReads(
      Membership membership,
      Rules rules,
      Ballot ballot,
      KeyValueStore store,
      Outbox out,
      ProbeRounds rounds) {
    this.membership = membership;
    this.rules = rules;
    this.ballot = ballot;
    this.store = store;
    this.out = out;
    this.rounds = rounds;
  }

  /** Takes the read of a client. */
  void submit(Call call, long neededSlot, long now) {
    if (waiting.size() >= Limits.WAITING_READS) {
      out.answer(call.id(), Outcome.Fail.of(Outcome.FailReason.OVERLOADED));
      return;
    }
    long probe = probeFor(call.request().readMode() == ReadMode.LEASE, now);
    add(
        new WaitingRead(
            call, () -> out.answer(call.id(), call.readFrom(store)), neededSlot, probe));
  }

  /** Takes the question of a follower, which repeats it if it gets no answer. */
  void submit(String follower, Message.AskReadSlot ask, long neededSlot, long now) {
    if (waiting.size() < Limits.WAITING_READS) {
      long probe = isConfirmedBy(follower, ask) ? NO_PROBE : probeFor(ask.byLease(), now);
      add(new WaitingRead(null, () -> reply(follower, ask), neededSlot, probe));
    }
  }

  private boolean isConfirmedBy(String follower, Message.AskReadSlot ask) {
    return ask.leading().equals(ballot)
        && membership.peers().contains(follower)
        && rules.isQuorumWithOneFollower(membership.members().size());
  }

  private long probeFor(boolean byLease, long now) {
    return byLease && rounds.hasLease(now)
        ? NO_PROBE
        : rules.probeFor(rounds.last(), rounds.confirmed());
  }

  /** Answers a read at once if nothing is missing, even if earlier ones have to wait. */
  private void add(WaitingRead read) {
    if (!serve(read)) {
      waiting.add(read);
      neededProbe = Math.max(neededProbe, read.probe());
    }
  }

  /** Answers every read that is confirmed and whose slot is applied, oldest first. */
  void serve() {
    while (!waiting.isEmpty() && serve(waiting.element())) {
      waiting.remove();
    }
  }

  private boolean serve(WaitingRead read) {
    boolean confirmed =
        rules.confirmsRead(read.probe(), rounds.confirmed())
            || rules.mayReuseConfirmation(read.neededSlot(), confirmedSlot);
    if (!confirmed || !rules.mayRead(read.neededSlot(), store.appliedSlot())) {
      return false;
    }
    confirmedSlot = Math.max(confirmedSlot, read.neededSlot());
    read.answer().run();
    return true;
  }

  private void reply(String follower, Message.AskReadSlot ask) {
    out.send(
        follower,
        new Message.ReadSlot(
            membership.group(), ballot, ask.incarnation(), ask.question(), store.appliedSlot()));
  }

  /** Whether a read waits for a round that should begin now. */
  boolean wantsRound() {
    return !waiting.isEmpty() && neededProbe > rounds.last() && !rounds.isOpen();
  }

  void expire(long now) {
    for (Iterator<WaitingRead> each = waiting.iterator(); each.hasNext(); ) {
      Call call = each.next().call();
      if (call != null && call.isOverdue(now)) {
        each.remove();
        out.answer(call.id(), Outcome.Fail.of(Outcome.FailReason.NO_ANSWER));
      }
    }
  }

  /** Refuses every read because the leader steps down. */
  void abandon() {
    for (WaitingRead each : waiting) {
      if (each.call() != null) {
        out.answer(each.call().id(), Outcome.Fail.of(Outcome.FailReason.NOT_LEADER));
      }
    }
    waiting.clear();
  }

  int size() {
    return waiting.size();
  }
}
