package dev.ordeal.node.paxos;

import dev.ordeal.node.store.Outcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * The reads of a replica that does not lead (follower reads; Ongaro's thesis, section 6.4).
 *
 * <p>It asks the leader for a slot that covers everything chosen before the question, and answers
 * from its own state once it has applied that slot. One question serves all reads that arrived
 * before it, and only one is open at a time.
 *
 * <p>The leader may count a question like the acknowledgement of a heartbeat. So only a member that
 * may vote takes reads.
 */
final class FollowerReads {

  /** A read that the answer to this question, or to a later one, allows. */
  private record AskingRead(Call call, long question) {}

  /** A read that waits for a slot to be applied. */
  private record ApplyingRead(Call call, long neededSlot) {}

  private final NodeSettings settings;
  private final Membership membership;
  private final Rules rules;
  private final Learner learner;
  private final Outbox out;
  private final Deque<AskingRead> asking = new ArrayDeque<>();
  private final Deque<ApplyingRead> applying = new ArrayDeque<>();
  private long lastQuestion;
  private long answered;
  private long askedAt;

  FollowerReads(
      NodeSettings settings, Membership membership, Rules rules, Learner learner, Outbox out) {
    this.settings = settings;
    this.membership = membership;
    this.rules = rules;
    this.learner = learner;
    this.out = out;
  }

  /** The number of the last question. */
  long lastQuestion() {
    return lastQuestion;
  }

  /**
   * Continues after this question number, so that a late answer to a deleted replica is ignored.
   */
  void askAfter(long question) {
    lastQuestion = question;
    answered = question;
  }

  void submit(Call call) {
    if (size() >= Limits.WAITING_READS) {
      out.answer(call.id(), Outcome.Fail.of(Outcome.FailReason.OVERLOADED));
    } else {
      asking.add(new AskingRead(call, lastQuestion + 1));
    }
  }

  /** Takes an answer of a leader. One to an earlier process of this node means nothing. */
  void onReadSlot(Message.ReadSlot reply) {
    if (reply.incarnation() != settings.incarnation()) {
      return;
    }
    answered = Math.max(answered, reply.question());
    while (!asking.isEmpty() && asking.element().question() <= reply.question()) {
      applying.add(new ApplyingRead(asking.remove().call(), reply.slot()));
    }
  }

  /**
   * Answers what can be answered, and asks the leader about the rest.
   *
   * @param leading the ballot that this node follows, which is not below its promise
   */
  void advance(Ballot leading, long now) {
    while (!applying.isEmpty()
        && rules.mayRead(applying.element().neededSlot(), learner.store().appliedSlot())) {
      Call call = applying.remove().call();
      out.answer(call.id(), call.readFrom(learner.store()));
    }
    boolean isOpen = answered < lastQuestion;
    boolean isLost = now - askedAt >= settings.timing().heartbeatNanos();
    if (!asking.isEmpty() && !leading.equals(Ballot.ZERO) && (!isOpen || isLost)) {
      askedAt = now;
      boolean byLease =
          asking.stream().allMatch(each -> each.call().request().readMode() == ReadMode.LEASE);
      out.send(
          leading.node(),
          new Message.AskReadSlot(
              membership.group(), settings.incarnation(), ++lastQuestion, byLease, leading));
    }
  }

  void expire(long now) {
    for (Iterator<AskingRead> each = asking.iterator(); each.hasNext(); ) {
      if (expires(each.next().call(), now)) {
        each.remove();
      }
    }
    for (Iterator<ApplyingRead> each = applying.iterator(); each.hasNext(); ) {
      if (expires(each.next().call(), now)) {
        each.remove();
      }
    }
  }

  private boolean expires(Call call, long now) {
    if (call.isOverdue(now)) {
      out.answer(call.id(), Outcome.Fail.of(Outcome.FailReason.NO_ANSWER));
    }
    return call.isOverdue(now);
  }

  /** Refuses every read because this node leads now; each can be submitted again. */
  void abandon() {
    asking.forEach(each -> refuse(each.call()));
    applying.forEach(each -> refuse(each.call()));
    asking.clear();
    applying.clear();
  }

  private void refuse(Call call) {
    out.answer(call.id(), Outcome.Fail.of(Outcome.FailReason.NOT_LEADER));
  }

  int size() {
    return asking.size() + applying.size();
  }
}
