package dev.ordeal.node.paxos;

import dev.ordeal.node.ring.Placement;
import dev.ordeal.node.ring.Ring;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/**
 * The protocol core of a node: the groups that it hosts, and the routing of client calls to the
 * leaders of all groups.
 *
 * <p>Not thread-safe. The package description lists the duties of its driver.
 */
public final class NodeCore {
  private final NodeSettings settings;
  private final Ring ring;
  private final HeartbeatSchedule heartbeats;
  private final Groups groups;
  private final Router router;
  private final ForwardHandler forwards;
  private final MessageCheck check;
  private final DiskRegistry disks;
  private final EventualPart eventual;
  private final LogCompactor compactor;
  private final Rebalancer rebalancer;
  private final List<GroupView> stepped;
  private long heartbeatAt;

  /** The last wake-up that was returned; it is reused while the time stays the same. */
  private Output.WakeAt wake = new Output.WakeAt(0);

  /**
   * Creates a node with the rules of {@link Rules#PAXOS} and consistent hashing. Its first input
   * must be a {@code Tick}.
   *
   * @param recovered every record decoded from disk, in ticket order; empty for a new node
   * @param random seeds the election timers
   * @param now monotonic nanoseconds
   * @throws IllegalArgumentException if this node cannot have written these records
   */
  public NodeCore(
      NodeSettings settings, List<LogRecord> recovered, SplittableRandom random, long now) {
    this(settings, Rules.PAXOS, Placement.CONSISTENT, recovered, random, now);
  }

  /** Creates a node with other rules or another placement. */
  public NodeCore(
      NodeSettings settings,
      Rules rules,
      Placement placement,
      List<LogRecord> recovered,
      SplittableRandom random,
      long now) {
    this.settings = settings;
    this.ring =
        new Ring(
            settings.founders(),
            settings.partitions(),
            settings.replicas(),
            settings.virtualNodes(),
            placement,
            settings.hasTags());
    this.heartbeats = new HeartbeatSchedule(now, settings.timing().heartbeatNanos());
    this.groups = new Groups(settings, rules, ring, heartbeats, recovered, random, now);
    this.rebalancer = new Rebalancer(settings, placement, ring, groups);
    this.router = new Router(settings, ring, heartbeats, groups, rebalancer);
    this.forwards = new ForwardHandler(groups);
    this.check = new MessageCheck(ring, settings.members());
    this.disks = new DiskRegistry(settings, rules, heartbeats, groups, recovered, random);
    this.eventual = new EventualPart(settings, ring, groups, recovered, now);
    this.compactor =
        new LogCompactor(rules, groups, disks, eventual, settings.retention().logBytes());
    this.stepped = Collections.unmodifiableList(groups.stepped());
  }

  /**
   * Takes one input and returns what the driver must do, in order. The last output is a {@code
   * WakeAt}.
   *
   * @throws IllegalArgumentException if the input submits a call whose id is in use
   */
  public List<Output> step(Input input, Now time) {
    long now = time.nanos();
    groups.beginStep(time);
    eventual.beginStep(time);
    switch (input.kind()) {
      case RECEIVED -> {
        Input.Received received = (Input.Received) input;
        receive(received, received.message(), now);
      }
      case SUBMIT -> router.submit((Input.Submit) input, now);
      case SUBMIT_EVENTUAL -> eventual.submit((Input.SubmitEventual) input);
      case DURABLE -> {
        groups.durable((Input.Durable) input);
        compactor.durable(((Input.Durable) input).upTo());
      }
      case TICK -> {
        disks.tick(now);
        groups.tick((Input.Tick) input);
        deliverAnswers();
        router.tick(now);
        rebalancer.tick(now);
        if (compactor.isIdle()) {
          disks.deleteObsolete();
        }
        eventual.tick();
        heartbeatAt = heartbeats.after(now);
      }
    }
    settle(now);
    compactor.advance();
    List<Output> outputs = groups.drain();
    long nanos = wakeAt();
    if (wake.nanos() != nanos) {
      wake = new Output.WakeAt(nanos);
    }
    outputs.add(wake);
    return outputs;
  }

  /**
   * The groups that the last step may have changed; all groups before the first step. A group may
   * appear twice. Observers of every step use this, because {@link #status} costs more than a step.
   */
  public List<GroupView> stepped() {
    return stepped;
  }

  /** The first placement of all partitions, before the members of the ring changed. */
  public Ring ring() {
    return ring;
  }

  /** A snapshot for people and metrics. */
  public NodeStatus status() {
    return new NodeStatus(
        settings.node(),
        settings.incarnation(),
        rebalancer.ring().orElse(ring),
        groups.status(),
        router.forwards(),
        disks.problem());
  }

  /**
   * The incarnation with which to start this node again, after a peer has refused it for a later
   * one. That happens to a node with a new disk whose time of day is behind its last start.
   *
   * @param seen the latest incarnation of this node that the peer has seen
   * @return empty unless the node waits to rejoin empty; any other one was replaced, and must stay
   *     out
   */
  public OptionalLong incarnationAfter(long seen) {
    return disks.incarnationAfter(seen);
  }

  private void receive(Input.Received received, Message message, long now) {
    if (!check.isSound(received.from(), message)) {
      return;
    }
    switch (message.kind()) {
      case ASK_LEADER -> onAskLeader(received.from(), message.group());
      case LEADER_HINT -> {
        router.onLeaderHint((Message.LeaderHint) message, now);
        groups.step(message.group(), received);
      }
      case FORWARD -> forwards.onForward(received.from(), (Message.Forward) message, now);
      case INTRODUCE -> disks.onIntroduce(received.from(), (Message.Introduce) message);
      case INTRODUCED -> disks.onIntroduced(received.from(), (Message.Introduced) message);
      case FORWARD_REPLY -> router.onForwardReply((Message.ForwardReply) message, now);
      case EVENTUAL -> eventual.receive(received.from(), (Message.Eventual) message);
      case RING_NEWS -> rebalancer.onNews((Message.RingNews) message);
      default -> groups.receive(received);
    }
  }

  private void onAskLeader(String from, int group) {
    Optional<Ballot> leading = groups.hosted(group).map(Replica::leading);
    leading
        .filter(ballot -> !ballot.equals(Ballot.ZERO))
        .ifPresent(ballot -> groups.send(from, new Message.LeaderHint(group, ballot)));
  }

  /** A call may be answered, refused and forwarded within one step. */
  private void settle(long now) {
    deliverAnswers();
    router.dispatchWaiting(now);
    deliverAnswers();
  }

  private void deliverAnswers() {
    while (groups.hasAnswer()) {
      Output.Answer answer = groups.takeAnswer();
      if (!router.onAnswer(answer) && !forwards.onAnswer(answer)) {
        throw new IllegalStateException("no call is open with the id " + answer.call());
      }
    }
  }

  /**
   * An idle node takes a step at every heartbeat, too. So it notices overdue calls, and a clock
   * that jumps.
   */
  private long wakeAt() {
    long forGroups = Math.min(groups.wakeAt(), disks.wakeAt());
    return Math.min(heartbeatAt, Math.min(forGroups, eventual.wakeAt()));
  }
}
