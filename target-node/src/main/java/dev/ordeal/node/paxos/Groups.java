package dev.ordeal.node.paxos;

import dev.ordeal.node.ring.Ring;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/** The groups that a node hosts. Passes inputs to them, and collects their outputs and answers. */
final class Groups {
  private static final int TYPICAL_OUTPUTS = 4;

  /** By group; null for a group that other nodes host. */
  private final Replica[] byGroup;

  private final List<Replica> replicas = new ArrayList<>();
  private final Deque<Output.Answer> answers = new ArrayDeque<>();
  private final List<GroupView> stepped = new ArrayList<>();
  private final Consumer<Output> collector = this::collect;

  /** By group, the time of its next tick; {@code Long.MAX_VALUE} for a group hosted elsewhere. */
  private final long[] wakeAt;

  private List<Output> outputs = new ArrayList<>();

  /** Whether this node takes part in its groups. */
  private boolean admitted;

  /** By group, the epoch up to which this node keeps silent; empty for none. */
  private List<Integer> silentUpTo = List.of();

  /** Whether the groups have had their first tick. */
  private boolean started;

  private final NodeSettings settings;
  private final Rules rules;
  private final Ring ring;
  private final HeartbeatSchedule heartbeats;
  private final SplittableRandom random;
  private final long guardNanos;

  /** The time of the current step. */
  private Now now;

  /** The last start, clock jump or deletion; each may hide a leader that was heard just before. */
  private long forgotAt;

  /** The highest number of a question about reads that a deleted replica has asked. */
  private long lastQuestion;

  private long loggedBytes;
  private long lastTicket;
  private long lastCall;

  /**
   * Creates the groups that the ring places on this node from their recovered records.
   *
   * @throws IllegalArgumentException if a record belongs to a group that this node does not host
   */
  Groups(
      NodeSettings settings,
      Rules rules,
      Ring ring,
      HeartbeatSchedule heartbeats,
      List<LogRecord> recovered,
      SplittableRandom random,
      long nanos) {
    Map<Integer, List<LogRecord>> recordsByGroup = new TreeMap<>();
    Set<Integer> deleted = new TreeSet<>();
    for (LogRecord each : recovered) {
      if (each.kind() == LogRecord.Kind.DELETED) {
        recordsByGroup.remove(each.group());
        deleted.add(each.group());
      } else if (each.group() != LogRecord.WHOLE_NODE) {
        recordsByGroup.computeIfAbsent(each.group(), group -> new ArrayList<>()).add(each);
      }
    }
    guardNanos = settings.timing().guardNanos();
    now = new Now(nanos, 0);
    forgotAt = nanos;
    byGroup = new Replica[ring.partitions()];
    wakeAt = new long[ring.partitions()];
    Arrays.fill(wakeAt, Long.MAX_VALUE);
    this.settings = settings;
    this.rules = rules;
    this.ring = ring;
    this.heartbeats = heartbeats;
    this.random = random;
    for (int group = 0; group < ring.partitions(); group++) {
      List<LogRecord> records = recordsByGroup.remove(group);
      boolean isMember =
          ring.replicasOf(group).contains(settings.node()) && !deleted.contains(group);
      if (isMember || records != null) {
        Replica replica = host(group, records == null ? List.of() : records, nanos);
        if (replica.hasVotedAsStranger()) {
          throw foreign(settings, group, ring.replicasOf(group));
        }
      }
    }
    if (!recordsByGroup.isEmpty()) {
      throw foreign(settings, recordsByGroup.keySet().iterator().next(), List.of());
    }
    replicas.forEach(each -> stepped.add(each.view()));
    recovered.forEach(each -> loggedBytes += Limits.sizeOf(each));
  }

  private Replica host(int group, List<LogRecord> records, long nanos) {
    Replica replica =
        new Replica(
            new Membership(group, settings.node(), ring.replicasOf(group)),
            settings,
            heartbeats,
            rules,
            records,
            this::nextTicket,
            random.split(),
            nanos);
    replica.succeed(forgotAt, lastQuestion);
    byGroup[group] = replica;
    wakeAt[group] = replica.wakeAt();
    replicas.add(replica);
    silence(replica);
    return replica;
  }

  /**
   * Lets this node take part in its groups; until then they ignore every input.
   *
   * @param upTo by group, the epoch up to which this node keeps silent; empty for none
   */
  void admit(List<Integer> upTo) {
    admitted = true;
    silentUpTo = upTo;
    replicas.forEach(this::silence);
  }

  /**
   * Deletes the groups that this node left long ago. It keeps silent in their epochs from now on.
   *
   * @param record the record that must be durable together with the deletion
   */
  void deleteObsolete(Function<List<Integer>, LogRecord> record) {
    List<Replica> obsolete =
        replicas.stream().filter(each -> each.isObsolete(now.nanos())).toList();
    if (obsolete.isEmpty()) {
      return;
    }
    List<Integer> epochs = new ArrayList<>(silentUpTo);
    while (epochs.size() < byGroup.length) {
      epochs.add(0);
    }
    List<LogRecord> records = new ArrayList<>();
    for (Replica each : obsolete) {
      epochs.set(each.group(), Math.max(epochs.get(each.group()), each.view().promised().epoch()));
      records.add(new LogRecord.Deleted(each.group()));
      lastQuestion = Math.max(lastQuestion, each.lastQuestion());
      byGroup[each.group()] = null;
      wakeAt[each.group()] = Long.MAX_VALUE;
    }
    replicas.removeAll(obsolete);
    forgotAt = now.nanos();
    silentUpTo = rules.epochsWithoutVote(List.copyOf(epochs));
    records.add(record.apply(silentUpTo));
    outputs.add(new Output.Persist(nextTicket(), records));
  }

  /**
   * The groups that this node has deleted although the ring placed them on it at first. Without
   * these records, it would host them again after a restart.
   */
  List<LogRecord> deletions() {
    List<LogRecord> deletions = new ArrayList<>();
    for (int group = 0; group < byGroup.length; group++) {
      if (byGroup[group] == null && ring.replicasOf(group).contains(settings.node())) {
        deletions.add(new LogRecord.Deleted(group));
      }
    }
    return deletions;
  }

  private void silence(Replica replica) {
    if (replica.group() < silentUpTo.size()) {
      replica.forget(silentUpTo.get(replica.group()));
      wakeAt[replica.group()] = replica.wakeAt();
    }
  }

  /**
   * The last epoch of each group in which another node may have voted, as far as this one knows. It
   * may have been the first to enter the epoch that follows the known one.
   */
  List<Integer> epochsWithVotes() {
    List<Integer> epochs = new ArrayList<>();
    for (Replica each : byGroup) {
      epochs.add(each == null ? 0 : each.view().promised().epoch() + 1);
    }
    return epochs;
  }

  /** The groups that a node belongs to, as far as this one knows. */
  List<Integer> groupsOf(String node) {
    return replicas.stream().filter(each -> each.hasMember(node)).map(Replica::group).toList();
  }

  /**
   * Hosts a group whose data this node has lost, also after a restart. It would else seem ready
   * until a leader tells it that it is a member.
   */
  void hostAgain(int group) {
    if (byGroup[group] == null) {
      host(group, List.of(), now.nanos());
      persist(new LogRecord.Chosen(group, 0));
    }
  }

  /** Whether this node is a member of a group in which it keeps silent. */
  boolean hasSilent() {
    return replicas.stream().anyMatch(Replica::isSilent);
  }

  boolean isAdmitted() {
    return admitted;
  }

  List<Replica> replicas() {
    return replicas;
  }

  /**
   * Begins a step: clears the list of stepped groups.
   *
   * <p>A node takes several steps within the time of a guard. If the clock shows a whole guard
   * since the last step, the node was paused, or its clock has jumped.
   */
  void beginStep(Now time) {
    if (time.nanos() - now.nanos() >= guardNanos) {
      for (Replica each : replicas) {
        each.clockJumped(time.nanos());
        wakeAt[each.group()] = each.wakeAt();
      }
      forgotAt = time.nanos();
    }
    now = time;
    if (!stepped.isEmpty()) {
      stepped.clear();
    }
  }

  /** The groups that took an input since {@link #beginStep}; a group may appear twice. */
  List<GroupView> stepped() {
    return stepped;
  }

  Optional<Replica> hosted(int group) {
    return Optional.ofNullable(at(group));
  }

  /** Whether this node's replica of the group can answer a request. */
  boolean canAnswer(int group, Request request) {
    Replica replica = at(group);
    return replica != null && replica.canAnswer(request);
  }

  /** Gives a message to its group, which is created if others take this node for a member. */
  void receive(Input.Received received) {
    int group = received.message().group();
    boolean isForMembers =
        switch (received.message().kind()) {
          case HEARTBEAT, PRE_VOTE, PREPARE, LEARN -> true;
          default -> false;
        };
    if (admitted && at(group) == null && isForMembers) {
      host(group, List.of(), now.nanos());
    }
    step(group, received);
  }

  /** Gives an input to a group; ignores it if another node hosts the group. */
  void step(int group, Input input) {
    Replica replica = at(group);
    if (replica != null && admitted) {
      step(replica, input);
    }
  }

  /** Gives a tick to the groups that are due; the very first tick goes to all of them. */
  void tick(Input.Tick tick) {
    if (!admitted) {
      return;
    }
    for (Replica each : replicas) {
      if (!started || each.wantsTick(now.nanos())) {
        step(each, tick);
      }
    }
    started = true;
  }

  /** Tells the groups that wait for the disk what is durable. */
  void durable(Input.Durable durable) {
    for (Replica each : replicas) {
      if (each.awaitsDisk()) {
        step(each, durable);
      }
    }
  }

  private void step(Replica replica, Input input) {
    stepped.add(replica.view());
    replica.step(input, now, collector);
    wakeAt[replica.group()] = replica.wakeAt();
  }

  /** The replica of a group, or null; the number may come from a peer, so it can be anything. */
  private Replica at(int group) {
    return group < 0 || group >= byGroup.length ? null : byGroup[group];
  }

  /** Returns a call id that is unique in this process. */
  long nextCallId() {
    return ++lastCall;
  }

  boolean hasAnswer() {
    return !answers.isEmpty();
  }

  /** Removes and returns the oldest answer; there must be one. */
  Output.Answer takeAnswer() {
    return answers.remove();
  }

  void send(String to, Message message) {
    send(to, message, 0);
  }

  void send(String to, Message message, long afterTicket) {
    outputs.add(new Output.Send(to, message, afterTicket));
  }

  /** Persists a record that no message of a group waits for, and returns its ticket. */
  long persist(LogRecord record) {
    long ticket = nextTicket();
    outputs.add(new Output.Persist(ticket, List.of(record)));
    return ticket;
  }

  /** Persists a record that counts towards the size of the log. */
  long log(LogRecord record) {
    loggedBytes += Limits.sizeOf(record);
    return persist(record);
  }

  void dropLog(long beforeTicket) {
    outputs.add(new Output.DropLog(beforeTicket));
  }

  /** The approximate size of the records that groups have written since the last snapshot. */
  long loggedBytes() {
    return loggedBytes;
  }

  void forgetLoggedBytes() {
    loggedBytes = 0;
  }

  private long nextTicket() {
    return ++lastTicket;
  }

  void answerClient(Output answer) {
    outputs.add(answer);
  }

  long wakeAt() {
    long earliest = Long.MAX_VALUE;
    if (!admitted) {
      return earliest;
    }
    for (long each : wakeAt) {
      earliest = Math.min(earliest, each);
    }
    return earliest;
  }

  /** Returns the collected outputs; the caller owns the list. */
  List<Output> drain() {
    List<Output> drained = outputs;
    outputs = new ArrayList<>(TYPICAL_OUTPUTS);
    return drained;
  }

  List<GroupStatus> status() {
    return replicas.stream().map(Replica::status).toList();
  }

  private void collect(Output each) {
    if (each instanceof Output.Answer answer) {
      answers.add(answer);
    } else {
      outputs.add(each);
    }
    if (each instanceof Output.Persist persist) {
      persist.records().forEach(record -> loggedBytes += Limits.sizeOf(record));
    }
  }

  private static IllegalArgumentException foreign(
      NodeSettings settings, int group, List<String> members) {
    return new IllegalArgumentException(
        "the log of "
            + settings.node()
            + " holds records of group "
            + group
            + ", whose members are "
            + members
            + ": members, partitions and replicas must stay as they were when the log began");
  }
}
