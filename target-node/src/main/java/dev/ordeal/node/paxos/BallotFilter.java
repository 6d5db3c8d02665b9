package dev.ordeal.node.paxos;

/**
 * Decides whether a replica takes a message, which depends on the ballot that the message names.
 *
 * <p>Only members vote and lead, and only in the epoch that their own log has reached. So a new
 * member holds the whole state of its group before its first vote.
 *
 * <p>Each election needs one more round. A faulty peer that names one in the distant future is
 * ignored, since no ballot could follow the last round that a message can hold.
 */
final class BallotFilter {

  /** More elections than a node can miss: 13 years with ten a second. */
  private static final long ROUNDS_AHEAD_MAX = 1L << 32;

  /** What to do with a message. */
  enum Verdict {
    TAKE,
    IGNORE,

    /** The sender is in a later epoch: learn from it what has been chosen since. */
    CATCH_UP
  }

  private final Membership membership;
  private final Acceptor acceptor;
  private final Rules rules;

  BallotFilter(Membership membership, Acceptor acceptor, Rules rules) {
    this.membership = membership;
    this.acceptor = acceptor;
    this.rules = rules;
  }

  Verdict of(String from, Message message) {
    Ballot ballot = ballotOf(message);
    if (isInvented(ballot.round())) {
      return Verdict.IGNORE;
    }
    if (ballot.epoch() > membership.epoch()) {
      return rules.votesAhead() ? Verdict.TAKE : Verdict.CATCH_UP;
    }
    // A node that missed the end of its epoch is refused, and so notices.
    boolean isLate = ballot.epoch() < membership.epoch();
    boolean isSound =
        switch (message.kind()) {
          case PRE_VOTE, PREPARE, ACCEPT ->
              isLate || (membership.isMember() && membership.isMember(from));
          case HEARTBEAT -> isLate || membership.isMember(from);
          case HAND_OVER -> !isLate && membership.isMember();
          case PRE_VOTE_REPLY, PROMISE, ACCEPTED -> membership.isMember(from);
          case LEADER_HINT -> false;
          default -> true;
        };
    return isSound ? Verdict.TAKE : Verdict.IGNORE;
  }

  /** Any round is possible for a node that has promised nothing: the cluster may be much older. */
  private boolean isInvented(long round) {
    long promised = acceptor.promised().round();
    return promised > 0 && round > promised + ROUNDS_AHEAD_MAX;
  }

  /** The ballot that tells how far the sender is; {@link Ballot#ZERO} if the message has none. */
  private static Ballot ballotOf(Message message) {
    return switch (message.kind()) {
      case PRE_VOTE -> ((Message.PreVote) message).ballot();
      case PRE_VOTE_REPLY -> ((Message.PreVoteReply) message).promised();
      case PREPARE -> ((Message.Prepare) message).ballot();
      case PROMISE -> ((Message.Promise) message).ballot();
      case ACCEPT -> ((Message.Accept) message).ballot();
      case ACCEPTED -> ((Message.Accepted) message).ballot();
      case NACK -> ((Message.Nack) message).promised();
      case HEARTBEAT -> ((Message.Heartbeat) message).ballot();
      case HEARTBEAT_ACK -> ((Message.HeartbeatAck) message).ballot();
      case HAND_OVER -> ((Message.HandOver) message).ballot();
      case READ_SLOT -> ((Message.ReadSlot) message).ballot();
      case LEADER_HINT -> ((Message.LeaderHint) message).leading();
      default -> Ballot.ZERO;
    };
  }
}
