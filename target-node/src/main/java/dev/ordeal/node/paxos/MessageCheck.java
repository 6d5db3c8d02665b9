package dev.ordeal.node.paxos;

import dev.ordeal.node.ring.Ring;
import java.util.List;

/**
 * Recognises messages that no correct node sends. The core ignores them, so that a faulty peer can
 * neither halt this node nor put a command into the wrong group.
 *
 * <p>Paxos does not tolerate peers that lie. This only covers what the messages themselves reveal.
 */
final class MessageCheck {

  private final Ring ring;
  private final List<String> nodes;

  /**
   * @param nodes all nodes of the cluster
   */
  MessageCheck(Ring ring, List<String> nodes) {
    this.ring = ring;
    this.nodes = List.copyOf(nodes);
  }

  boolean isSound(String from, Message message) {
    if (!isGroup(message.group()) || !nodes.contains(from)) {
      return false;
    }
    return switch (message.kind()) {
      case PRE_VOTE -> isBallotOf(from, ((Message.PreVote) message).ballot());
      case PREPARE -> isBallotOf(from, ((Message.Prepare) message).ballot());
      case ACCEPT -> isBallotOf(from, ((Message.Accept) message).ballot());
      case HEARTBEAT -> isBallotOf(from, ((Message.Heartbeat) message).ballot());
      case HAND_OVER -> isBallotOf(from, ((Message.HandOver) message).ballot());
      case READ_SLOT -> isBallotOf(from, ((Message.ReadSlot) message).ballot());
      case PROMISE -> isWithoutGap((Message.Promise) message);
      case PRE_VOTE_REPLY,
          ACCEPTED,
          NACK,
          HEARTBEAT_ACK,
          LEARN,
          LEARN_REPLY,
          ASK_SNAPSHOT,
          SNAPSHOT_PART,
          ASK_READ_SLOT,
          ASK_LEADER,
          INTRODUCE,
          EVENTUAL ->
          true;
      case INTRODUCED -> ((Message.Introduced) message).memberOf().stream().allMatch(this::isGroup);
      case LEADER_HINT -> isLeader(((Message.LeaderHint) message).leading());
      case FORWARD -> isOfGroup((Message.Forward) message);
      case FORWARD_REPLY -> isLeader(((Message.ForwardReply) message).leading());
      case RING_NEWS -> nodes.containsAll(((Message.RingNews) message).members());
    };
  }

  private boolean isGroup(int number) {
    return number >= 0 && number < ring.partitions();
  }

  /** Whether the sender leads or prepares its own ballot. */
  private static boolean isBallotOf(String from, Ballot ballot) {
    return ballot.node().equals(from);
  }

  private boolean isLeader(Ballot leading) {
    return leading.equals(Ballot.ZERO) || nodes.contains(leading.node());
  }

  /** A log has no gaps. Otherwise the next leader would have to fill them with no-ops. */
  private static boolean isWithoutGap(Message.Promise promise) {
    long next = Math.max(promise.fromSlot(), promise.chosenUpTo() + 1);
    for (AcceptedEntry each : promise.accepted()) {
      if (each.slot() != next) {
        return false;
      }
      next++;
    }
    return true;
  }

  private boolean isOfGroup(Message.Forward forward) {
    return forward.request().command().op().keys().stream()
        .allMatch(each -> ring.partitionOf(each) == forward.group());
  }
}
