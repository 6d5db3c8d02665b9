package dev.ordeal.node.eventual;

import dev.ordeal.node.eventual.Partition.Held;
import dev.ordeal.node.ring.Ring;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The versions of all keys that a node owns, and what it does about them. Requests for other keys
 * go to an owner.
 *
 * <p>Not thread-safe. Each step begins with {@link #beginStep}, which sets the time.
 */
public final class EventualKeys {

  /** More than this is refused, so that the node does not run out of memory. */
  static final long BYTES_MAX = 32L << 20;

  /** How often owners compare their versions. */
  static final long SYNC_NANOS = 1_000_000_000L;

  private final String node;
  private final EventualSettings settings;
  private final Ring ring;
  private final Effects effects;
  private final OwnerLinks links;
  private final AntiEntropy antiEntropy;
  private final TombstoneCollector tombstones;
  private final Forwarding forwarding;
  private final Map<Integer, Partition> owned = new TreeMap<>();

  /** The highest stamp that this node has seen. */
  private Stamp last;

  private long nanos;
  private long wallMillis;
  private long lastTicket;
  private long syncAt;
  private int syncs;

  /** Whether this process has ever had a version. Until then there is nothing to compare. */
  private boolean isUsed;

  /**
   * Creates the keys of a node, without any version.
   *
   * @param incarnation higher than that of every earlier process of this node
   * @param nanos the time on the node's monotonic clock
   */
  public EventualKeys(
      String node,
      long incarnation,
      EventualSettings settings,
      Ring ring,
      Effects effects,
      long nanos) {
    this.node = node;
    this.settings = settings;
    this.ring = ring;
    this.effects = effects;
    this.links = new OwnerLinks(effects, incarnation);
    this.antiEntropy = new AntiEntropy(links, settings.rules());
    this.tombstones = new TombstoneCollector(links, settings.rules());
    this.forwarding = new Forwarding(node, incarnation, ring, links, effects);
    this.last = new Stamp(0, 0, node);
    this.nanos = nanos;
    this.syncAt = nanos;
    for (int group = 0; group < ring.partitions(); group++) {
      if (ring.replicasOf(group).contains(node)) {
        owned.put(group, new Partition());
      }
    }
  }

  /**
   * Takes back what an earlier process wrote to the log.
   *
   * @param clockMillis later than the stamps of versions that the log no longer holds
   */
  public void restore(long clockMillis, List<Version> versions) {
    see(new Stamp(clockMillis, 0, node));
    for (Version each : versions) {
      Partition partition = owned.get(ring.partitionOf(each.key()));
      if (partition != null) {
        see(each.stamp());
        if (isNews(partition, each)) {
          partition.put(each, 0, nanos);
          isUsed = true;
        }
      }
    }
  }

  /** Sets the time on both clocks of the node. */
  public void beginStep(long nowNanos, long nowWallMillis) {
    nanos = nowNanos;
    wallMillis = Math.max(0, nowWallMillis);
    links.beginStep(nowNanos, wallMillis);
  }

  /** Answers a client's request, or passes it on to an owner of the key. */
  public void submit(long call, EventualRequest request) {
    int group = ring.partitionOf(request.key());
    Partition partition = owned.get(group);
    if (partition == null) {
      forwarding.forward(call, group, request, nanos);
    } else {
      execute(
          group, partition, request, (outcome, ticket) -> effects.answer(call, outcome, ticket));
    }
  }

  /** Takes the outcome of a request, which may leave once the ticket is durable. */
  private interface Answer {
    void send(EventualOutcome outcome, long afterTicket);
  }

  private void execute(int group, Partition partition, EventualRequest request, Answer answer) {
    if (request.isRead()) {
      Optional<Held> held = partition.find(request.key());
      // The answer waits until a crash cannot undo what the client sees. A key without a
      // version may have had a tombstone, and that may not be on disk yet.
      answer.send(
          new EventualOutcome.Ok(
              held.flatMap(each -> each.version().value()),
              held.map(each -> each.version().stamp()),
              node),
          held.map(Held::ticket).orElse(lastTicket));
    } else if (links.millisAhead().orElse(0) > EventualRules.AHEAD_MILLIS_MAX) {
      answer.send(
          new EventualOutcome.Refused(
              EventualOutcome.Reason.CLOCK_AHEAD,
              "the clock of the replica is far ahead of others"),
          0);
    } else if (request.value().isPresent() && bytes() > BYTES_MAX) {
      answer.send(
          new EventualOutcome.Refused(
              EventualOutcome.Reason.FULL, "the replica stores as much as it may"),
          0);
    } else {
      write(group, partition, request, answer);
    }
  }

  private void write(int group, Partition partition, EventualRequest request, Answer answer) {
    Stamp stamp = settings.rules().stamp(settings.clock(), last, wallMillis, node);
    Version version = new Version(request.key(), request.value(), stamp);
    see(stamp);
    if (isNews(partition, version)) {
      store(partition, List.of(version));
      for (String other : others(group)) {
        antiEntropy.push(other, group, partition.find(version.key()).stream().toList());
      }
    }
    long ticket = partition.find(version.key()).map(Held::ticket).orElse(0L);
    answer.send(
        new EventualOutcome.Ok(request.value(), Optional.of(stamp), node),
        settings.rules().ticketOfAnswer(ticket));
  }

  /** Whether a version wins against the one that this node has. */
  private boolean isNews(Partition partition, Version version) {
    return partition
        .find(version.key())
        .map(held -> settings.rules().wins(version.mark(), held.version().mark()))
        .orElse(true);
  }

  private void store(Partition partition, List<Version> versions) {
    isUsed = true;
    lastTicket = effects.persist(versions);
    versions.forEach(each -> partition.put(each, lastTicket, nanos));
  }

  private void see(Stamp stamp) {
    last = stamp.compareTo(last) > 0 ? stamp : last;
  }

  /** Takes a message of another node. */
  public void receive(String from, PeerMessage message) {
    links.heard(from, message);
    int group = message.group();
    Partition partition = owned.get(group);
    if (message.content() instanceof PeerMessage.Reply reply) {
      forwarding.onReply(reply, nanos);
    } else if (partition != null && message.content() instanceof PeerMessage.Forward forward) {
      onForward(from, message, partition, forward);
    } else if (partition != null && ring.replicasOf(group).contains(from)) {
      receive(from, message, partition);
    }
  }

  private void onForward(
      String from, PeerMessage message, Partition partition, PeerMessage.Forward forward) {
    int group = message.group();
    Answer answer =
        (outcome, ticket) ->
            links.send(
                from, group, new PeerMessage.Reply(forward.number(), Optional.of(outcome)), ticket);
    if (ring.partitionOf(forward.request().key()) != group) {
      return;
    }
    if (forward.request().isRead()) {
      execute(group, partition, forward.request(), answer);
    } else if (message.toEra() == 0) {
      // The reply tells the peer the current era. No process of this node has executed the write.
      links.send(from, group, new PeerMessage.Reply(forward.number(), Optional.empty()), 0);
    } else if (!links.isToThisProcess(message)) {
      answer.send(new EventualOutcome.Unknown(), 0);
    } else if (forwarding.isNew(from, forward.number())) {
      execute(group, partition, forward.request(), answer);
    }
  }

  /** Takes a message of another owner. */
  private void receive(String from, PeerMessage message, Partition partition) {
    int group = message.group();
    if (message.content() instanceof PeerMessage.Push push) {
      if (links.isCurrent(message)) {
        adopt(group, partition, push.versions());
      } else {
        // The peer sent this to an earlier era. The digest tells it the current era.
        sendDigest(from, group, partition);
      }
    } else if (message.content() instanceof PeerMessage.Digest digest) {
      antiEntropy.onDigest(from, group, partition, digest.buckets());
    } else if (message.content() instanceof PeerMessage.Offer offer) {
      antiEntropy.onOffer(from, group, partition, offer, lastTicket);
    } else if (message.content() instanceof PeerMessage.Wanted wanted) {
      antiEntropy.onWanted(from, group, partition, wanted);
    } else if (message.content() instanceof PeerMessage.Tombstones step) {
      tombstones.onStep(from, group, partition, message, step, lastTicket);
    }
  }

  private void adopt(int group, Partition partition, List<Version> versions) {
    List<Version> news = new ArrayList<>();
    long latest = Math.max(wallMillis, last.millis());
    for (Version each : versions) {
      Optional<Held> held = partition.find(each.key());
      if (ring.partitionOf(each.key()) == group
          && settings.rules().acceptsStamp(each.stamp(), latest)
          && (held.isEmpty()
              || settings.rules().adopts(each.mark(), held.get().version().mark()))) {
        see(each.stamp());
        news.add(each);
      }
    }
    if (!news.isEmpty()) {
      store(partition, news);
    }
  }

  /** When {@link #tick} has something to do. */
  public long wakeAt() {
    return isUsed ? Math.min(syncAt, forwarding.wakeAt()) : forwarding.wakeAt();
  }

  /**
   * Answers overdue requests. Compares versions with one other owner of each partition, in turns,
   * if it is time.
   */
  public void tick() {
    forwarding.tick(nanos);
    if (nanos < syncAt || !isUsed) {
      return;
    }
    syncAt = nanos + SYNC_NANOS;
    syncs++;
    owned.forEach((group, partition) -> {
      List<String> others = others(group);
      if (!partition.isEmpty() && !others.isEmpty()) {
        sendDigest(others.get(syncs % others.size()), group, partition);
      }
      tombstones.dropSettled(group, partition, others, nanos);
      if (ring.replicasOf(group).get(0).equals(node)) {
        tombstones.ask(group, partition, others);
      }
    });
  }

  private void sendDigest(String to, int group, Partition partition) {
    links.send(to, group, new PeerMessage.Digest(partition.digests()), 0);
  }

  private List<String> others(int group) {
    return ring.replicasOf(group).stream().filter(each -> !each.equals(node)).toList();
  }

  /** The partitions that this node owns. */
  public List<Integer> partitions() {
    return List.copyOf(owned.keySet());
  }

  /** All versions of a partition, in lists of about this size, for a new log. */
  public List<List<Version>> snapshot(int group, int partBytes) {
    return owned.get(group).parts(partBytes);
  }

  /** A time later than all stamps that this node has seen, for a new log; 0 if there are none. */
  public long clockMillis() {
    return last.millis() == 0 ? 0 : last.millis() + 1;
  }

  /** The approximate size of all versions in memory. */
  public long bytes() {
    return owned.values().stream().mapToLong(Partition::bytes).sum();
  }
}
