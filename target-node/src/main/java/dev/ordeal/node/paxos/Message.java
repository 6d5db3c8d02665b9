package dev.ordeal.node.paxos;

import dev.ordeal.node.eventual.PeerMessage;
import dev.ordeal.node.store.Configuration;
import dev.ordeal.node.store.Outcome;
import dev.ordeal.node.store.StoreImage;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A message between two nodes, mostly about one group.
 *
 * <p>Only {@link Prepare} and {@link Accept} may move a receiver's promise; only {@link Accept},
 * {@link Heartbeat}, {@link ReadSlot}, {@link Accepted}, {@link LearnReply} and {@link
 * SnapshotPart} may move its chosen watermark.
 */
public sealed interface Message {

  /** The kinds of messages, for exhaustive switches and codecs. */
  enum Kind {
    PRE_VOTE,
    PRE_VOTE_REPLY,
    PREPARE,
    PROMISE,
    ACCEPT,
    ACCEPTED,
    NACK,
    HEARTBEAT,
    HEARTBEAT_ACK,
    HAND_OVER,
    LEARN,
    LEARN_REPLY,
    ASK_SNAPSHOT,
    SNAPSHOT_PART,
    ASK_READ_SLOT,
    READ_SLOT,
    ASK_LEADER,
    LEADER_HINT,
    FORWARD,
    FORWARD_REPLY,
    INTRODUCE,
    INTRODUCED,
    RING_NEWS,
    EVENTUAL
  }

  Kind kind();

  /** The group; 0 for messages about nodes. */
  int group();

  /**
   * Asks for a vote before the election.
   *
   * @param ballot the lowest ballot that the sender would then prepare
   * @param chosenUpTo the sender's chosen watermark
   */
  record PreVote(int group, Ballot ballot, long chosenUpTo) implements Message {
    public PreVote {
      Objects.requireNonNull(ballot, "ballot");
    }

    @Override
    public Kind kind() {
      return Kind.PRE_VOTE;
    }
  }

  /** Answers a pre-vote; {@code promised} lets the sender choose a round that can win. */
  record PreVoteReply(int group, Ballot ballot, boolean granted, Ballot promised)
      implements Message {
    public PreVoteReply {
      Objects.requireNonNull(ballot, "ballot");
      Objects.requireNonNull(promised, "promised");
    }

    @Override
    public Kind kind() {
      return Kind.PRE_VOTE_REPLY;
    }
  }

  /** Phase 1a, for all slots from {@code fromSlot} on. */
  record Prepare(int group, Ballot ballot, long fromSlot) implements Message {
    public Prepare {
      Objects.requireNonNull(ballot, "ballot");
    }

    @Override
    public Kind kind() {
      return Kind.PREPARE;
    }
  }

  /**
   * Phase 1b.
   *
   * @param accepted the sender's accepted entries from {@code fromSlot} on that are above {@code
   *     chosenUpTo}, by slot
   * @param chosenUpTo the sender's chosen watermark; the leader must learn these slots first
   */
  record Promise(
      int group, Ballot ballot, long fromSlot, List<AcceptedEntry> accepted, long chosenUpTo)
      implements Message {
    public Promise {
      Objects.requireNonNull(ballot, "ballot");
      accepted = List.copyOf(accepted);
    }

    @Override
    public Kind kind() {
      return Kind.PROMISE;
    }
  }

  /** Phase 2a, for consecutive slots from {@code firstSlot} on; carries the chosen watermark. */
  record Accept(int group, Ballot ballot, long firstSlot, List<Entry> entries, long chosenUpTo)
      implements Message {
    public Accept {
      Objects.requireNonNull(ballot, "ballot");
      entries = List.copyOf(entries);
    }

    @Override
    public Kind kind() {
      return Kind.ACCEPT;
    }
  }

  /** Phase 2b: every slot up to {@code upTo} is accepted at the ballot or known to be chosen. */
  record Accepted(int group, Ballot ballot, long upTo) implements Message {
    public Accepted {
      Objects.requireNonNull(ballot, "ballot");
    }

    @Override
    public Kind kind() {
      return Kind.ACCEPTED;
    }
  }

  /** The sender refuses a ballot because it has promised a higher one. */
  record Nack(int group, Ballot rejected, Ballot promised) implements Message {
    public Nack {
      Objects.requireNonNull(rejected, "rejected");
      Objects.requireNonNull(promised, "promised");
    }

    @Override
    public Kind kind() {
      return Kind.NACK;
    }
  }

  /**
   * Shows that the leader is alive; an acknowledged {@code probe} confirms reads.
   *
   * @param probe numbers the rounds of heartbeats at this ballot
   */
  record Heartbeat(int group, Ballot ballot, long chosenUpTo, long probe) implements Message {
    public Heartbeat {
      Objects.requireNonNull(ballot, "ballot");
    }

    @Override
    public Kind kind() {
      return Kind.HEARTBEAT;
    }
  }

  /**
   * The sender had not promised a higher ballot when it received the probe, and promises none for
   * the time of its guard.
   *
   * @param probe {@link #SILENT} if the sender has no vote and so promises nothing; see {@link
   *     Membership#hasNoVote}
   */
  record HeartbeatAck(int group, Ballot ballot, long probe, long chosenUpTo) implements Message {

    /** No round of heartbeats has this number. */
    static final long SILENT = 0;

    public HeartbeatAck {
      Objects.requireNonNull(ballot, "ballot");
    }

    @Override
    public Kind kind() {
      return Kind.HEARTBEAT_ACK;
    }
  }

  /** Asks for the chosen entries from a slot on. */
  record Learn(int group, long fromSlot) implements Message {
    @Override
    public Kind kind() {
      return Kind.LEARN;
    }
  }

  /**
   * The leader of a ballot has ended its leadership, so that another member can lead at once. All
   * its proposals are chosen, and it has no lease any more.
   *
   * @param next the member that should lead
   */
  record HandOver(int group, Ballot ballot, String next) implements Message {
    public HandOver {
      Objects.requireNonNull(ballot, "ballot");
      Objects.requireNonNull(next, "next");
    }

    @Override
    public Kind kind() {
      return Kind.HAND_OVER;
    }
  }

  /** Chosen entries of consecutive slots; there are more if {@code chosenUpTo} is beyond them. */
  record LearnReply(int group, long firstSlot, List<Entry> entries, long chosenUpTo)
      implements Message {
    public LearnReply {
      entries = List.copyOf(entries);
    }

    @Override
    public Kind kind() {
      return Kind.LEARN_REPLY;
    }
  }

  /** Asks for the next part of a snapshot; see {@link SnapshotPart}. */
  record AskSnapshot(int group, long slot, int part) implements Message {
    @Override
    public Kind kind() {
      return Kind.ASK_SNAPSHOT;
    }
  }

  /**
   * A part of the state at a slot, for a peer that needs slots which the sender's log no longer
   * holds.
   *
   * @param hash the hash of the whole state
   * @param configuration the members of the group after that slot
   * @param part numbers the parts, from 0
   * @param parts the number of parts
   */
  record SnapshotPart(
      int group,
      long slot,
      long hash,
      Configuration configuration,
      int part,
      int parts,
      StoreImage.Part content)
      implements Message {
    public SnapshotPart {
      Objects.requireNonNull(configuration, "configuration");
      Objects.requireNonNull(content, "content");
    }

    @Override
    public Kind kind() {
      return Kind.SNAPSHOT_PART;
    }
  }

  /**
   * A follower asks the leader which slot it must have applied before it may answer the reads that
   * have arrived so far.
   *
   * @param incarnation the sender's incarnation
   * @param question numbers the questions of that incarnation; the answer repeats it
   * @param byLease whether the leader's lease is enough; otherwise a quorum must confirm the leader
   * @param leading the ballot that the sender follows; it has promised no higher one
   */
  record AskReadSlot(int group, long incarnation, long question, boolean byLease, Ballot leading)
      implements Message {
    public AskReadSlot {
      Objects.requireNonNull(leading, "leading");
    }

    @Override
    public Kind kind() {
      return Kind.ASK_READ_SLOT;
    }
  }

  /**
   * Answers a follower: every slot that was chosen when it asked is at most {@code slot}.
   *
   * @param ballot the ballot that the sender leads; it knows the slot to be chosen
   * @param incarnation the incarnation that asked
   * @param question the number of its question
   */
  record ReadSlot(int group, Ballot ballot, long incarnation, long question, long slot)
      implements Message {
    public ReadSlot {
      Objects.requireNonNull(ballot, "ballot");
    }

    @Override
    public Kind kind() {
      return Kind.READ_SLOT;
    }
  }

  /** Asks who leads the group. */
  record AskLeader(int group) implements Message {
    @Override
    public Kind kind() {
      return Kind.ASK_LEADER;
    }
  }

  /** Names the leader by the highest ballot that the sender knows to be led. */
  record LeaderHint(int group, Ballot leading) implements Message {
    public LeaderHint {
      Objects.requireNonNull(leading, "leading");
    }

    @Override
    public Kind kind() {
      return Kind.LEADER_HINT;
    }
  }

  /**
   * A client's request for the leader of this ballot. The receiver never forwards it again.
   *
   * @param incarnation the sender's incarnation
   * @param attempt numbers the forwards of that incarnation; the reply repeats it
   * @param doneBelow lower attempts have ended, so the receiver must drop copies of them
   * @param timeoutNanos how long the sender waits
   */
  record Forward(
      int group,
      Ballot leading,
      long incarnation,
      long attempt,
      long doneBelow,
      Request request,
      long timeoutNanos)
      implements Message {
    public Forward {
      Objects.requireNonNull(leading, "leading");
      Objects.requireNonNull(request, "request");
    }

    @Override
    public Kind kind() {
      return Kind.FORWARD;
    }
  }

  /**
   * Answers a forward.
   *
   * @param incarnation the incarnation of the forward
   * @param attempt the attempt of the forward
   * @param outcome {@code NOT_LEADER} if the sender has not proposed the request and never will;
   *     empty if an earlier incarnation of the sender may have proposed it
   * @param leading the ballot that seems to lead now; {@link Ballot#ZERO} if unknown
   */
  record ForwardReply(
      int group, long incarnation, long attempt, Optional<Outcome> outcome, Ballot leading)
      implements Message {
    public ForwardReply {
      Objects.requireNonNull(outcome, "outcome");
      Objects.requireNonNull(leading, "leading");
    }

    @Override
    public Kind kind() {
      return Kind.FORWARD_REPLY;
    }
  }

  /** A message about keys without consensus. */
  record Eventual(PeerMessage message) implements Message {
    public Eventual {
      Objects.requireNonNull(message, "message");
    }

    @Override
    public Kind kind() {
      return Kind.EVENTUAL;
    }

    @Override
    public int group() {
      return message.group();
    }
  }

  /**
   * A node with an empty log shows the number of its disk; see {@link DiskRegistry}.
   *
   * @param rejoins whether it may take part again if it has lost its log
   */
  record Introduce(long disk, boolean rejoins) implements Message {
    @Override
    public Kind kind() {
      return Kind.INTRODUCE;
    }

    @Override
    public int group() {
      return 0;
    }
  }

  /**
   * Answers an introduction.
   *
   * @param disk the disk of the node that introduced itself
   * @param accepted whether that node may take part
   * @param own the sender's own disk; 0 if it is too old to tell
   * @param forgotten empty if the node is new. Otherwise the epochs, group by group, up to which it
   *     may have voted before it lost its log
   * @param memberOf the groups that the node belongs to, as far as the sender knows; empty unless
   *     the node has lost its log
   * @param founders the founders that the sender knows; empty if it is too old to tell
   */
  record Introduced(
      long disk,
      boolean accepted,
      long own,
      List<Integer> forgotten,
      List<Integer> memberOf,
      List<String> founders)
      implements Message {
    public Introduced {
      forgotten = List.copyOf(forgotten);
      memberOf = List.copyOf(memberOf);
      founders = List.copyOf(founders);
    }

    @Override
    public Kind kind() {
      return Kind.INTRODUCED;
    }

    @Override
    public int group() {
      return 0;
    }
  }

  /**
   * Tells the members of the ring, which decide where the groups belong.
   *
   * @param slot the last slot that the sender had applied in the group that stores them; of two
   *     messages, the one with the higher slot is newer
   * @param members sorted, at least one
   */
  record RingNews(long slot, List<String> members) implements Message {
    public RingNews {
      members = List.copyOf(members);
      if (members.isEmpty()) {
        throw new IllegalArgumentException("a ring needs at least one member");
      }
    }

    @Override
    public Kind kind() {
      return Kind.RING_NEWS;
    }

    @Override
    public int group() {
      return 0;
    }
  }
}
