package dev.ordeal.node.paxos;

import dev.ordeal.node.ring.Placement;
import dev.ordeal.node.ring.Ring;
import dev.ordeal.node.store.KeyValueStore;
import java.util.List;
import java.util.Optional;

/**
 * Moves the groups to the members on which the ring places them, and lets each node lead about
 * equally many, while clients continue.
 *
 * <p>The members of the ring are a value in the store, see {@link RingMembers}. The leader of its
 * group tells all nodes every second. Each leader then changes the members of its groups, one more
 * each time. Without that value, the members stay, but one that has lost its log still needs a new
 * epoch to vote in.
 */
final class Rebalancer {

  /** A second by default. */
  private static final int PERIOD_HEARTBEATS = 20;

  private final NodeSettings settings;
  private final Placement placement;
  private final Groups groups;
  private final int groupOfRing;
  private long nextAt = Long.MIN_VALUE;

  /** The slot at which the last news was read; 0 before the first. */
  private long slot;

  private Optional<Ring> ring = Optional.empty();

  /** The members that each group should have, the one that should lead first. */
  private List<List<String>> wanted;

  Rebalancer(NodeSettings settings, Placement placement, Ring first, Groups groups) {
    this.settings = settings;
    this.placement = placement;
    this.groups = groups;
    this.groupOfRing = first.partitionOf(RingMembers.KEY);
    this.wanted = first.replicasByLeader();
  }

  /** The ring to which the groups move; empty if they stay where the settings place them. */
  Optional<Ring> ring() {
    return ring;
  }

  /**
   * Tells the other nodes about the ring if it is time, and moves the groups that this one leads.
   */
  void tick(long now) {
    if (now < nextAt) {
      return;
    }
    nextAt = now + PERIOD_HEARTBEATS * settings.timing().heartbeatNanos();
    groups
        .hosted(groupOfRing)
        .filter(Replica::isLeading)
        .flatMap(replica -> news(replica.store()))
        .ifPresent(news -> {
          onNews(news);
          settings.peers().forEach(each -> groups.send(each, news));
        });
    // A node that must still understand older ones has no epochs.
    if (settings.reads().byFollowers()) {
      move(now);
    }
    if (ring.isPresent()) {
      findLeaders(now);
    }
  }

  /**
   * Asks all nodes for the leaders that this one does not know. The members that it knows may have
   * left the group while it was down, and deleted it.
   */
  private void findLeaders(long now) {
    for (Replica each : groups.replicas()) {
      if (each.hasLostLeader(now)) {
        settings.peers().forEach(peer -> groups.send(peer, new Message.AskLeader(each.group())));
      }
    }
  }

  /** Takes the members of the ring from the leader that knows them, unless it knows older ones. */
  void onNews(Message.RingNews news) {
    if (news.slot() >= slot) {
      slot = news.slot();
      if (ring.isEmpty() || !ring.get().members().equals(news.members())) {
        ring =
            Optional.of(
                new Ring(
                    news.members(),
                    settings.partitions(),
                    settings.replicas(),
                    settings.virtualNodes(),
                    placement));
        wanted = ring.get().replicasByLeader();
      }
    }
  }

  private static Optional<Message.RingNews> news(KeyValueStore store) {
    return store
        .read(RingMembers.KEY)
        .map(RingMembers::of)
        .filter(members -> !members.isEmpty())
        .map(members -> new Message.RingNews(store.appliedSlot(), members));
  }

  /** Begins to move at most one group. Groups that only need another epoch move no data. */
  private void move(long now) {
    boolean hasBegun = false;
    for (Replica each : groups.replicas()) {
      Leadership led = each.leadership().orElse(null);
      if (led == null) {
        continue;
      }
      boolean mayMove = !led.isChanging() && !led.hasSilent(now);
      if (!mayMove || !hasBegun) {
        led.want(wantedOf(each.group(), led), now);
        hasBegun |= led.isChanging() && mayMove;
      }
    }
  }

  /**
   * The members that a group should have, the one that should lead first. They stay as long as this
   * node does not know the ring to which they may have moved.
   */
  private List<String> wantedOf(int group, Leadership led) {
    List<String> placed = wanted.get(group);
    return ring.isPresent() || led.hasMembers(placed) ? placed : led.members();
  }
}
