package dev.ordeal.node.paxos;

import dev.ordeal.node.store.Configuration;
import dev.ordeal.node.store.KeyValueStore;
import dev.ordeal.node.store.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * One Multi-Paxos group on one node, as a step function that routes each input to its parts.
 *
 * <p>{@link Acceptor} owns the promise, {@link Learner} the chosen watermark and the state, {@link
 * Election} the campaign to lead, and {@link Leadership} the ballot that this node leads.
 */
final class Replica {

  private final Membership membership;
  private final NodeSettings settings;
  private final HeartbeatSchedule heartbeats;
  private final Rules rules;
  private final Outbox out;
  private final Log log;
  private final Acceptor acceptor;
  private final Learner learner;
  private final FollowerReads followerReads;
  private final BallotFilter filter;
  private final ElectionTimer timer;
  private final Election election;
  private final Ballot recovered;
  private final ReplicaView view;
  private final SuccessorSearch successors;
  private Leadership leadership;

  /**
   * Creates a replica from its durable records.
   *
   * @param heartbeats the times at which it sends heartbeats while it leads
   * @param recovered the durable records of this group, in ticket order
   * @param tickets returns the node's next ticket
   */
  Replica(
      Membership membership,
      NodeSettings settings,
      HeartbeatSchedule heartbeats,
      Rules rules,
      List<LogRecord> recovered,
      LongSupplier tickets,
      SplittableRandom random,
      long now) {
    this.membership = membership;
    this.settings = settings;
    this.heartbeats = heartbeats;
    this.rules = rules;
    this.out = new Outbox(tickets, rules);
    RecoveredAcceptor recovery = RecoveredAcceptor.of(rules, membership.group(), recovered);
    this.log = recovery.log();
    this.recovered = recovery.promised();
    this.acceptor = new Acceptor(membership, rules, recovery, out);
    this.learner =
        new Learner(
            membership, settings.timing(), settings.retention(), rules, recovery, acceptor, out);
    membership.enter(learner.store().configuration());
    this.filter = new BallotFilter(membership, acceptor, rules);
    this.followerReads = new FollowerReads(settings, membership, rules, learner, out);
    this.timer = new ElectionTimer(settings.timing(), random, rules.guardsAfterStart(), now);
    this.election = new Election(membership, heartbeats, rules, acceptor, log, learner, out, timer);
    this.view = new ReplicaView(membership, acceptor, log, learner, election);
    this.successors = new SuccessorSearch(membership, log, learner, timer, out, now);
  }

  /** Takes one input and passes on its outputs; {@link #wakeAt()} replaces {@code WakeAt}. */
  void step(Input input, Now time, Consumer<Output> outputs) {
    long now = time.nanos();
    Ballot before = view.last();
    switch (input.kind()) {
      case RECEIVED -> {
        Input.Received received = (Input.Received) input;
        receive(received.from(), received.message(), now);
      }
      case DURABLE -> out.durable(((Input.Durable) input).upTo());
      case SUBMIT -> submit((Input.Submit) input, now);
      case TICK -> tick(now);
      case SUBMIT_EVENTUAL -> {
        // Concerns no group.
      }
    }
    advance(now);
    view.stepped(before, time);
    out.drain(outputs);
  }

  /** Whether a tick would have an effect: a timer is due, or calls may be overdue. */
  boolean wantsTick(long now) {
    return now >= wakeAt() || pending() > 0;
  }

  private int pending() {
    return followerReads.size() + (leadership != null ? leadership.pending() : 0);
  }

  /** The clock may have jumped ahead; see {@link ElectionTimer#clockJumped}. */
  void clockJumped(long now) {
    timer.clockJumped(now);
  }

  /**
   * Tells a new replica what deleted ones of this process may have done.
   *
   * @param guardedSince the time since which they have acknowledged no leader
   * @param lastQuestion the highest number of their questions about reads
   */
  void succeed(long guardedSince, long lastQuestion) {
    timer.guardedSince(guardedSince);
    followerReads.askAfter(lastQuestion);
  }

  /** The number of its last question about reads. */
  long lastQuestion() {
    return followerReads.lastQuestion();
  }

  /** Whether this replica can answer a request, which else has to go to the leader. */
  boolean canAnswer(Request request) {
    if (!membership.isMember()) {
      return false;
    }
    boolean canAskLeader = settings.reads().byFollowers() && !leading().equals(Ballot.ZERO);
    return leadership != null || request.isLocalRead() || (!request.isLogged() && canAskLeader);
  }

  /**
   * Whether this node has voted in the first epoch without being a member: its settings changed.
   */
  boolean hasVotedAsStranger() {
    return !membership.isMember()
        && membership.epoch() == Ballot.FIRST_EPOCH
        && !acceptor.promised().equals(Ballot.ZERO);
  }

  /** Keeps silent in the epochs up to this one; see {@link Membership#forget}. */
  void forget(int upTo) {
    membership.forget(upTo);
  }

  /** Whether this node left the group so long ago that it can delete its data. */
  boolean isObsolete(long now) {
    long keptNanos = settings.retention().leftNanos();
    return !membership.isMember(membership.self())
        && rules.mayDelete(successors.isOver(), successors.nanosSinceBegin(now) >= keptNanos);
  }

  /** Whether a node is a member, as far as this one knows. */
  boolean hasMember(String node) {
    return membership.isMember(node);
  }

  /** Whether this node is a member that keeps silent. */
  boolean isSilent() {
    return membership.isSilent();
  }

  /** Whether this group has persisted records that are not durable yet. */
  boolean awaitsDisk() {
    return !out.isDurable(out.lastTicket());
  }

  /** The time of the next timer. */
  long wakeAt() {
    if (!membership.isMember()) {
      return successors.wakeAt();
    }
    return leadership != null ? leadership.wakeAt() : election.wakeAt();
  }

  int group() {
    return membership.group();
  }

  GroupView view() {
    return view;
  }

  boolean isLeading() {
    return leadership != null;
  }

  /** The ballot that this node leads or follows; {@link Ballot#ZERO} if it knows no leader. */
  Ballot leading() {
    return view.leading();
  }

  /** Whether this node does not lead, and has heard no leader for an election timeout. */
  boolean hasLostLeader(long now) {
    return leadership == null && (leading().equals(Ballot.ZERO) || timer.hasExpired(now));
  }

  /** Whether only this process of this node can have led the ballot, not an earlier one. */
  boolean isOwnBallotOfThisProcess(Ballot ballot) {
    return ballot.node().equals(membership.self()) && recovered.isBelow(ballot);
  }

  /** The records of a snapshot of the current state. */
  List<LogRecord> snapshot() {
    return acceptor.snapshot(learner.image());
  }

  GroupStatus status() {
    return view.status(pending());
  }

  /** The ballot that this node leads, if it does. */
  Optional<Leadership> leadership() {
    return Optional.ofNullable(leadership);
  }

  /** The state of the group, as far as this node knows it. */
  KeyValueStore store() {
    return learner.store();
  }

  private void receive(String from, Message message, long now) {
    if (message.kind() == Message.Kind.HEARTBEAT) {
      successors.begin(now);
    }
    switch (filter.of(from, message)) {
      case TAKE -> take(from, message, now);
      case CATCH_UP -> {
        stepDown(now);
        learner.ask(from, now);
      }
      case IGNORE -> {}
    }
  }

  private void take(String from, Message message, long now) {
    switch (message.kind()) {
      case PRE_VOTE -> election.onPreVote(from, (Message.PreVote) message, leadership != null, now);
      case PRE_VOTE_REPLY -> election.onPreVoteReply(from, (Message.PreVoteReply) message);
      case PREPARE -> onPrepare(from, (Message.Prepare) message, now);
      case PROMISE -> election.onPromise(from, (Message.Promise) message);
      case ACCEPT -> onAccept(from, (Message.Accept) message, now);
      case ACCEPTED -> {
        if (leadership != null) {
          leadership.onAccepted(from, (Message.Accepted) message, now);
        }
      }
      case NACK -> onNack(from, (Message.Nack) message, now);
      case HEARTBEAT -> onHeartbeat(from, (Message.Heartbeat) message, now);
      case HEARTBEAT_ACK -> {
        if (leadership != null) {
          leadership.onHeartbeatAck(from, (Message.HeartbeatAck) message, now);
        }
      }
      case HAND_OVER -> onHandOver((Message.HandOver) message, now);
      case LEARN -> onLearn(from, (Message.Learn) message, now);
      case ASK_SNAPSHOT -> learner.onAskSnapshot(from, (Message.AskSnapshot) message, now);
      case LEARN_REPLY -> {
        // A leader learns only from its own quorums. A late reply to an earlier question could
        // contain entries of a higher ballot that has deposed this leader without its knowledge.
        if (leadership == null) {
          learner.onLearnReply(from, (Message.LearnReply) message, now);
        }
      }
      case SNAPSHOT_PART -> {
        if (leadership == null) {
          learner.onSnapshotPart(from, (Message.SnapshotPart) message, now);
        }
      }
      case ASK_READ_SLOT -> {
        if (leadership != null) {
          leadership.onAskReadSlot(from, (Message.AskReadSlot) message, now);
        }
      }
      case READ_SLOT -> {
        if (leadership == null) {
          Message.ReadSlot reply = (Message.ReadSlot) message;
          followerReads.onReadSlot(reply);
          learner.onWatermark(from, reply.ballot(), reply.slot(), now);
        }
      }
      case ASK_LEADER,
          LEADER_HINT,
          FORWARD,
          FORWARD_REPLY,
          INTRODUCE,
          INTRODUCED,
          RING_NEWS,
          EVENTUAL ->
          throw new IllegalArgumentException("not a message for a group: " + message.kind());
    }
  }

  /**
   * Ignores a higher ballot while a leader was heard so recently that it may have a lease. The
   * sender asks again.
   */
  private void onPrepare(String from, Message.Prepare prepare, long now) {
    election.saw(prepare.ballot());
    if (acceptor.promised().isBelow(prepare.ballot())) {
      if (leadership == null && timer.isGuarding(now)) {
        return;
      }
      stepDown(now);
    }
    acceptor.onPrepare(from, prepare);
  }

  private void onAccept(String from, Message.Accept accept, long now) {
    if (!acceptor.refuses(from, accept.ballot())) {
      follow(accept.ballot(), now);
      acceptor.onAccept(from, accept);
      learner.onWatermark(from, accept.ballot(), accept.chosenUpTo(), now);
    }
  }

  private void onHeartbeat(String from, Message.Heartbeat heartbeat, long now) {
    if (!acceptor.refuses(from, heartbeat.ballot())) {
      follow(heartbeat.ballot(), now);
      learner.onWatermark(from, heartbeat.ballot(), heartbeat.chosenUpTo(), now);
      out.send(
          from,
          new Message.HeartbeatAck(
              membership.group(),
              heartbeat.ballot(),
              membership.hasNoVote() ? Message.HeartbeatAck.SILENT : heartbeat.probe(),
              log.chosen()));
    }
  }

  /**
   * Votes for another node at once, because the leader that this one follows has ended. An older
   * message changes nothing, since a later leader may have a lease.
   */
  private void onHandOver(Message.HandOver handOver, long now) {
    if (leading().equals(handOver.ballot())) {
      timer.forgetLeader(now);
      if (handOver.next().equals(membership.self())) {
        prepareAtOnce(now);
      }
    }
  }

  /**
   * Prepares a ballot without waiting for the election timeout. That is a vote for this node, so it
   * must not pass a guard that protects the lease of a later leader.
   */
  private void prepareAtOnce(long now) {
    if (!timer.isGuarding(now)) {
      election.prepare(now);
    }
  }

  private void onNack(String from, Message.Nack nack, long now) {
    election.onNack(nack);
    if (leadership != null && nack.rejected().equals(leadership.ballot())) {
      leadership.onNack(from, now);
      stepDown(now);
    }
  }

  private void onLearn(String from, Message.Learn learn, long now) {
    if (leadership != null) {
      leadership.onLearn(from, learn, now);
    } else {
      learner.onLearn(from, learn, now);
    }
  }

  private void submit(Input.Submit submit, long now) {
    Call call = new Call(submit.call(), submit.request(), submit.deadlineNanos());
    if (call.request().isLocalRead()) {
      out.answer(call.id(), call.readFrom(learner.store()));
    } else if (leadership != null) {
      leadership.submit(call, now);
    } else if (canAnswer(call.request())) {
      followerReads.submit(call);
    } else {
      out.answer(call.id(), Outcome.Fail.of(Outcome.FailReason.NOT_LEADER));
    }
  }

  private void tick(long now) {
    followerReads.expire(now);
    if (!membership.isMember()) {
      successors.tick(now);
    } else if (leadership == null) {
      election.tick(now);
    } else if (leadership.hasLostQuorum(now)) {
      stepDown(now);
    } else {
      leadership.tick(now);
    }
  }

  private void advance(long now) {
    enterEpoch(now);
    if (leadership == null) {
      election.advance(now);
      PreparePhase won = election.won();
      if (won != null) {
        lead(won, now);
      }
    }
    if (leadership != null) {
      leadership.advance(now);
      enterEpoch(now);
      if (leadership != null && leadership.isHandedOver()) {
        leadership.announceSuccessor();
        stepDown(now);
      }
    } else {
      followerReads.advance(leading(), now);
    }
  }

  /**
   * Enters the epoch that the log has reached, and ends everything that belongs to the last one. No
   * node has a lease from that epoch any more: its leader is the first to know that it has ended,
   * and stops leading then.
   */
  private void enterEpoch(long now) {
    Configuration reached = learner.store().configuration();
    boolean isNew = reached.epoch() > membership.epoch();
    if (isNew) {
      if (leadership != null) {
        leadership.announceEnd(now);
      }
      stepDown(now);
      followerReads.abandon();
      membership.enter(reached);
      successors.begin(now);
      timer.forgetLeader(now);
    }
    // Also in an old epoch, since a restart can lose the promise that was made on entering it.
    acceptor.enter(membership.epoch());
    if (isNew && membership.isMember() && reached.members().get(0).equals(membership.self())) {
      prepareAtOnce(now);
    }
  }

  private void lead(PreparePhase won, long now) {
    election.finish();
    followerReads.abandon();
    leadership =
        new Leadership(
            membership, settings, heartbeats, rules, won, log, acceptor, learner, out, now);
    view.leads(leadership);
  }

  /**
   * Follows a leader whose ballot this acceptor does not refuse. The guard begins again each time,
   * because the leader may take the answer as a part of its lease.
   */
  private void follow(Ballot ballot, long now) {
    if (leadership != null || election.role() != Role.FOLLOWING) {
      stepDown(now);
    }
    election.saw(ballot);
    timer.heardLeader(now);
    view.follows(ballot);
  }

  /** Stops leading or campaigning, and waits a full election timeout before the next campaign. */
  private void stepDown(long now) {
    election.stop();
    timer.restart(now);
    if (leadership != null) {
      leadership.abandon();
      leadership = null;
      view.stopsLeading();
    }
  }
}
