package dev.ordeal.node.invariant;

import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.Entry;
import dev.ordeal.node.paxos.GroupView;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.paxos.Request;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the invariants of one cluster. The {@link NodeObserver} of each node reports what that
 * node does, in the order in which it happens.
 *
 * <p>Each event is checked only against the state of its own group and node, so its cost does not
 * grow with the history. Not thread-safe.
 */
public final class InvariantChecker {
  private final int majority;
  private final ViolationCollector violations;
  private final Map<Integer, GroupHistory> groups = new TreeMap<>();
  private final Map<String, NodeObserver> observers = new TreeMap<>();

  private final OneValueChosenPerSlot values;
  private final OneLeaderPerBallot leaders;
  private final PromisesNeverRegress promises;
  private final ChosenEntriesHaveAMajority majorities;
  private final ProposalsAreSafe proposals;
  private final ReplicasHoldTheChosenEntry marks;
  private final ReplicasApplyTheSameLog states;
  private final ClaimsAreDurable claims;
  private final RecoveryIsFaithful recoveries;
  private final WatermarksKeepTheirOrder watermarks;
  private final ChosenEntriesStayOnDisk disks;
  private final LogsKeepThePrefixRule prefixes;
  private final LimitsHold limits;
  private final ReadsAreFresh reads;
  private final LeasesExcludeOthers leases;
  private final RequestsTakeEffectOnce requests;
  private final LeavingNodesHandOver handovers;
  private final NodesAgreeOnPlacement placements;
  private final JoinsMoveOneReplica joins;

  /**
   * Checks all invariants.
   *
   * @param replicas members of each group
   */
  public InvariantChecker(int replicas) {
    this(replicas, EnumSet.allOf(ProtocolInvariant.class));
  }

  /** Checks some invariants only. */
  public InvariantChecker(int replicas, EnumSet<ProtocolInvariant> watched) {
    this.majority = replicas / 2 + 1;
    this.violations = new ViolationCollector(watched);
    this.values = new OneValueChosenPerSlot(violations);
    this.leaders = new OneLeaderPerBallot(violations);
    this.promises = new PromisesNeverRegress(violations);
    this.majorities = new ChosenEntriesHaveAMajority(violations);
    this.proposals = new ProposalsAreSafe(violations);
    this.marks = new ReplicasHoldTheChosenEntry(violations);
    this.states = new ReplicasApplyTheSameLog(violations);
    this.claims = new ClaimsAreDurable(violations);
    this.recoveries = new RecoveryIsFaithful(violations);
    this.watermarks = new WatermarksKeepTheirOrder(violations);
    this.disks = new ChosenEntriesStayOnDisk(violations);
    this.prefixes = new LogsKeepThePrefixRule(violations);
    this.limits = new LimitsHold(violations);
    this.reads = new ReadsAreFresh(violations);
    this.leases = new LeasesExcludeOthers(violations);
    this.requests = new RequestsTakeEffectOnce(violations);
    this.handovers = new LeavingNodesHandOver(violations);
    this.placements = new NodesAgreeOnPlacement(violations);
    this.joins = new JoinsMoveOneReplica(violations);
  }

  /**
   * Returns a checker for a second pass over the same events. It starts with all decisions that
   * this checker has seen, but without any state of the nodes.
   */
  public InvariantChecker secondPass(EnumSet<ProtocolInvariant> watched) {
    InvariantChecker second = new InvariantChecker(2 * majority - 1, watched);
    groups.values().forEach(GroupHistory::forgetNodes);
    second.groups.putAll(groups);
    return second;
  }

  /** Returns the observer of a node, through all its processes. */
  public NodeObserver observer(String node) {
    return observers.computeIfAbsent(node, name -> new NodeObserver(name, this));
  }

  /** Whether there is a violation that {@link #take} has not returned yet. */
  public boolean hasViolations() {
    return violations.hasPending();
  }

  /** Returns the new violations, in order; only the first one of each invariant. */
  public List<Violation> take() {
    return violations.take();
  }

  /**
   * Checks a cluster that was healed a while ago: its running nodes must have leaders (L1), have
   * answered their clients (L2) and have converged (L3).
   */
  public List<Violation> settled() {
    return settled(observers.keySet());
  }

  /** Like {@link #settled()}, for some nodes only: the others may still be broken. */
  public List<Violation> settled(Collection<String> healed) {
    ViolationCollector found =
        new ViolationCollector(
            EnumSet.of(ProtocolInvariant.L1, ProtocolInvariant.L2, ProtocolInvariant.L3));
    for (NodeObserver each : observers.values()) {
      if (each.isRunning() && healed.contains(each.node())) {
        new EveryCallIsAnswered().settled(each.node(), each.openCalls(), found);
      }
    }
    for (GroupHistory group : groups.values()) {
      List<ReplicaState> running = new ArrayList<>(group.replicas());
      running.removeIf(replica ->
          !group.isOnMember(replica)
              || !healed.contains(replica.node)
              || !observers.get(replica.node).isRunning());
      new EveryGroupHasALeader().settled(group, running, found);
      new ReplicasConverge().settled(running, found);
    }
    return found.take();
  }

  GroupHistory group(int number) {
    GroupHistory group = groups.get(number);
    if (group == null) {
      group = new GroupHistory(number, majority, requests);
      groups.put(number, group);
    }
    return group;
  }

  void placed(String node, List<List<String>> replicas) {
    placements.placed(node, replicas);
  }

  void wouldPlace(
      String node, List<List<String>> replicas, List<List<String>> afterJoin, String joining) {
    joins.wouldPlace(node, replicas, afterJoin, joining);
  }

  void persisting(ReplicaState replica, LogRecord record) {
    switch (record.kind()) {
      case PROMISED -> {
        // Binds the replica only once it is durable.
      }
      case ACCEPTED -> accepting(replica, (LogRecord.Accepted) record);
      case LEARNED -> {
        LogRecord.Learned learned = (LogRecord.Learned) record;
        replica.memory.put(new Proposal(learned.slot(), Ballot.ZERO, learned.entry()));
        replica.chosenByRecords = Math.max(replica.chosenByRecords, learned.slot());
      }
      case CHOSEN ->
          replica.chosenByRecords =
              Math.max(replica.chosenByRecords, ((LogRecord.Chosen) record).upTo());
      case SNAPSHOT -> {
        long slot = ((LogRecord.Snapshot) record).slot();
        replica.cover(replica.memory, replica.chosenByRecords + 1, slot);
        replica.chosenByRecords = Math.max(replica.chosenByRecords, slot);
      }
      case DELETED -> {
        handovers.deleting(replica);
        replica.delete();
      }
      case SNAPSHOT_PART, DISKS, EVENTUAL -> {
        // The start of a snapshot says all that matters here.
      }
    }
  }

  private void accepting(ReplicaState replica, LogRecord.Accepted accepted) {
    promises.accepting(replica, accepted);
    prefixes.accepting(replica, accepted);
    replica.memory.put(proposal(replica, accepted.slot(), accepted.ballot(), accepted.entry()));
  }

  private Proposal proposal(ReplicaState replica, long slot, Ballot ballot, Entry entry) {
    Proposal proposal = leaders.find(replica.group, slot, ballot, entry);
    if (proposal == null) {
      proposal = new Proposal(slot, ballot, entry);
      replica.group.add(proposal);
      proposals.proposed(replica, proposal);
    }
    return proposal;
  }

  void durable(ReplicaState replica, LogRecord record) {
    switch (record.kind()) {
      case PROMISED ->
          replica.promisedOnDisk =
              ReplicaState.max(replica.promisedOnDisk, ((LogRecord.Promised) record).ballot());
      case ACCEPTED -> {
        LogRecord.Accepted accepted = (LogRecord.Accepted) record;
        replica.promisedOnDisk = ReplicaState.max(replica.promisedOnDisk, accepted.ballot());
        Proposal proposal = proposal(replica, accepted.slot(), accepted.ballot(), accepted.entry());
        replica.disk.put(proposal);
        values.held(replica, proposal);
      }
      case LEARNED -> {
        LogRecord.Learned learned = (LogRecord.Learned) record;
        replica.disk.put(new Proposal(learned.slot(), Ballot.ZERO, learned.entry()));
        replica.chosenOnDisk = Math.max(replica.chosenOnDisk, learned.slot());
      }
      case CHOSEN ->
          replica.chosenOnDisk = Math.max(replica.chosenOnDisk, ((LogRecord.Chosen) record).upTo());
      case SNAPSHOT -> {
        replica.snapshotOnDisk = (LogRecord.Snapshot) record;
        replica.promisedOnDisk =
            ReplicaState.max(replica.promisedOnDisk, replica.snapshotOnDisk.promised());
      }
      case SNAPSHOT_PART -> endSnapshot(replica, (LogRecord.SnapshotPart) record);
      case DELETED -> {
        replica.forgetDisk();
        disks.lost(replica, 1);
      }
      case DISKS, EVENTUAL -> {
        // Concerns no group.
      }
    }
  }

  /** After its last part, a snapshot replaces the entries that it contains. */
  private void endSnapshot(ReplicaState replica, LogRecord.SnapshotPart part) {
    LogRecord.Snapshot start = replica.snapshotOnDisk;
    if (start != null && start.slot() == part.slot() && start.parts() == part.part() + 1) {
      replica.cover(replica.disk, replica.chosenOnDisk + 1, start.slot());
      replica.chosenOnDisk = Math.max(replica.chosenOnDisk, start.slot());
    }
  }

  int recovered(String node, List<LogRecord> written, int durable, List<LogRecord> found) {
    return recoveries.recovered(node, written, durable, found);
  }

  void replaced(String node, Collection<Integer> shortened, List<LogRecord> found) {
    recoveries.replaced(node, shortened, found);
  }

  /** The replica's disk no longer holds the slots from {@code fromSlot} on. */
  void lost(ReplicaState replica, long fromSlot) {
    disks.lost(replica, fromSlot);
  }

  void sent(String node, Message message, long afterTicket, long durable) {
    claims.sent(node, message, afterTicket, durable);
  }

  void replied(String node, Outcome outcome, long afterTicket, long durable) {
    claims.answered(node, outcome, afterTicket, durable);
  }

  void released(ReplicaState replica, long incarnation, Message message) {
    switch (message.kind()) {
      case PREPARE -> leaders.prepares(replica, incarnation, (Message.Prepare) message);
      case PROMISE -> proposals.promises(replica, (Message.Promise) message);
      case ACCEPT -> limits.accepts(replica, (Message.Accept) message);
      default -> {
        // The next two checks cover the others.
      }
    }
    claims.released(replica, message);
    promises.released(replica, message);
  }

  void stepped(ReplicaState replica, long incarnation, GroupView view) {
    promises.stepped(replica, view);
    leaders.stepped(replica, incarnation, view);
    leases.stepped(replica, view);
    if (view.applied() != replica.applied
        || view.chosen() != replica.chosen
        || view.accepted() != replica.accepted) {
      majorities.stepped(replica, view);
      marks.stepped(replica, view);
      states.stepped(replica, view);
      watermarks.stepped(replica, view);
      limits.stepped(replica, view);
    }
    replica.remember(view);
  }

  ClientRequest invoked(int group, Request request) {
    return requests.invoked(group(group), request.command());
  }

  void answered(String node, int number, ClientRequest request, long floor, Outcome outcome) {
    GroupHistory group = group(number);
    Op op = request.command.op();
    if (!op.isRead()) {
      requests.answered(node, group, request, outcome);
    }
    if (outcome instanceof Outcome.Ok ok) {
      if (op.isRead()) {
        reads.answered(
            node, group, op, request.hasId() ? Math.min(request.floor, floor) : floor, ok);
      } else {
        claims.acknowledged(node, group, request.command, ok);
      }
      group.acknowledge(ok.slot());
    }
  }

  void answeredUnasked(String node, long call, Outcome outcome) {
    violations.report(
        ProtocolInvariant.I16,
        () ->
            "%s answered client call %s with %s, but that call was not open"
                .formatted(node, call, Descriptions.outcome(outcome)));
  }

  void heard(String node, String peer, long incarnation, long welcomed) {
    if (incarnation != welcomed) {
      violations.report(
          ProtocolInvariant.H01,
          () ->
              "%s accepted a message from incarnation %s of %s after it had welcomed incarnation %s"
                  .formatted(node, incarnation, peer, welcomed));
    }
  }

  void failed(String node, String cause) {
    violations.report(ProtocolInvariant.E01, () -> node + " failed: " + cause);
  }
}
