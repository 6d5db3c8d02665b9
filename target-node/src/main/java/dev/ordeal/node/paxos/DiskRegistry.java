package dev.ordeal.node.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Knows the disks of all nodes, so that a node which has lost its disk does not vote where it may
 * have voted before.
 *
 * <p>A node with an empty log may be new. But it may also have lost its log, and with it promises
 * and entries that others rely on. So it gives its disk a random number and introduces it to all
 * other nodes. It takes part in no group until each of them has confirmed it. They store the first
 * disk of each node that they know, so the lost disk of a node that has ever voted is known to all
 * others.
 *
 * <p>A node that knows another disk refuses the new one, unless its operator lets it rejoin empty.
 * Then it tells the epochs up to which the lost disk may have voted. The node keeps silent in
 * these, and the leaders begin new ones (Paxos Made Live, 5.1, waits for a later instance instead).
 */
final class DiskRegistry {

  /** Far more than the starts of a node, and far less than the range of incarnations. */
  private static final int LEAP_MAX = 1 << 20;

  private final NodeSettings settings;
  private final Rules rules;
  private final HeartbeatSchedule heartbeats;
  private final Groups groups;
  private final SortedMap<String, Long> known = new TreeMap<>();
  private final TreeSet<String> confirmed = new TreeSet<>();
  private final TreeSet<String> refused = new TreeSet<>();
  private final long own;

  /** By group, the last epoch in which the lost disk may have voted; empty if there is none. */
  private List<Integer> forgotten = List.of();

  /** Set if another node knows other founders than this one, or places keys differently. */
  private Optional<String> otherSettings = Optional.empty();

  /** The groups that this node belonged to before it lost its disk, as its peers know them. */
  private final TreeSet<Integer> memberOf = new TreeSet<>();

  /** Set until a node with a log of version 1 has stored the founders, which that log lacks. */
  private boolean lacksFounders;

  private long ticket;
  private long introduceAt = Long.MIN_VALUE;

  /**
   * @param recovered all records of the node
   * @throws IllegalArgumentException if there are records, but none says which disk this is
   */
  DiskRegistry(
      NodeSettings settings,
      Rules rules,
      HeartbeatSchedule heartbeats,
      Groups groups,
      List<LogRecord> recovered,
      SplittableRandom random) {
    this.settings = settings;
    this.rules = rules;
    this.heartbeats = heartbeats;
    this.groups = groups;
    LogRecord.Disks last = null;
    for (LogRecord each : recovered) {
      last = each instanceof LogRecord.Disks disks ? disks : last;
    }
    if (last != null) {
      requireFounders(last.founders());
      own = last.own();
      lacksFounders = own == LogRecord.Disks.OF_VERSION_1 && last.founders().isEmpty();
      last.known().forEach(each -> known.put(each.node(), each.disk()));
      forgotten = last.forgotten();
      if (last.admitted()) {
        groups.admit(forgotten);
      }
    } else if (recovered.isEmpty()) {
      own = random.nextLong();
    } else {
      throw new IllegalArgumentException(
          "the log of " + settings.node() + " does not say to which disk it belongs");
    }
  }

  /** Other founders would place the partitions elsewhere, and give them other first members. */
  private void requireFounders(List<String> before) {
    if (isOther(before)) {
      throw new IllegalArgumentException(founders(before));
    }
  }

  private boolean isOther(List<String> founders) {
    return !founders.isEmpty() && !founders.equals(settings.founders());
  }

  private String founders(List<String> right) {
    return "founders: expected %s, with which the cluster began, found %s"
        .formatted(right, settings.founders());
  }

  /** The time of the next introduction. */
  long wakeAt() {
    return groups.isAdmitted() && !lacksFounders ? Long.MAX_VALUE : introduceAt;
  }

  /** Introduces this node again to the peers that have not confirmed it. */
  void tick(long now) {
    if (lacksFounders) {
      lacksFounders = false;
      persist();
    }
    if (groups.isAdmitted() || now < introduceAt) {
      return;
    }
    if (ticket == 0) {
      persist();
      admitIfConfirmed();
    }
    introduceAt = heartbeats.nextAfter(now);
    for (String peer : settings.peers()) {
      if (!confirmed.contains(peer)) {
        groups.send(peer, new Message.Introduce(own, settings.rejoinsEmpty()), ticket);
      }
    }
  }

  /** Deletes the data of groups that this node left long ago, and remembers not to vote there. */
  void deleteObsolete() {
    if (groups.isAdmitted()) {
      groups.deleteObsolete(epochs -> {
        forgotten = epochs;
        return record();
      });
    }
  }

  void onIntroduce(String from, Message.Introduce introduce) {
    Long before = known.get(from);
    if (before == null) {
      known.put(from, introduce.disk());
      persist();
    }
    boolean isNew = before == null || before == introduce.disk();
    boolean rejoins = !isNew && introduce.rejoins();
    List<Integer> epochs = rejoins ? groups.epochsWithVotes() : List.of();
    List<Integer> lost = rejoins ? groups.groupsOf(from) : List.of();
    // Every later disk must learn that the cluster began with version 1, even after the last of
    // those.
    boolean beganInVersion1 =
        groups.isAdmitted() && known.containsValue(LogRecord.Disks.OF_VERSION_1);
    long first = beganInVersion1 ? LogRecord.Disks.OF_VERSION_1 : own;
    groups.send(
        from,
        new Message.Introduced(
            introduce.disk(), isNew || rejoins, first, epochs, lost, settings.founders()),
        ticket);
  }

  void onIntroduced(String from, Message.Introduced reply) {
    if (groups.isAdmitted() || reply.disk() != own) {
      return;
    }
    if (isOther(reply.founders())) {
      otherSettings = Optional.of(founders(reply.founders()));
      return;
    }
    if (reply.own() == LogRecord.Disks.OF_VERSION_1 && settings.hasTags()) {
      otherSettings =
          Optional.of("tags: expected false, because the cluster began with log version 1");
      return;
    }
    // A reply with forgotten epochs may answer an earlier start of this disk with rejoinEmpty.
    boolean isUnwantedRejoin = !reply.forgotten().isEmpty() && !settings.rejoinsEmpty();
    if (!reply.accepted() || isUnwantedRejoin) {
      refused.add(from);
      return;
    }
    confirmed.add(from);
    if (reply.own() != 0) {
      known.putIfAbsent(from, reply.own());
    }
    forgotten = latest(forgotten, reply.forgotten());
    memberOf.addAll(reply.memberOf());
    admitIfConfirmed();
  }

  /** The later epoch of each group. */
  private static List<Integer> latest(List<Integer> left, List<Integer> right) {
    List<Integer> latest = new ArrayList<>(left.size() >= right.size() ? left : right);
    for (int group = 0; group < Math.min(left.size(), right.size()); group++) {
      latest.set(group, Math.max(left.get(group), right.get(group)));
    }
    return latest;
  }

  /** See {@link NodeCore#incarnationAfter}. */
  OptionalLong incarnationAfter(long seen) {
    if (groups.isAdmitted() || !settings.rejoinsEmpty() || seen <= settings.incarnation()) {
      return OptionalLong.empty();
    }
    // Add a random offset, because the lost disk may have used the next few incarnations.
    return OptionalLong.of(seen + 1 + Math.floorMod(own, LEAP_MAX));
  }

  /** The reason why this node does not take part in all its groups; empty if it does. */
  Optional<String> problem() {
    if (groups.isAdmitted()) {
      return groups.hasSilent()
          ? Optional.of("this node has lost its data, and waits until it may vote again")
          : Optional.empty();
    }
    if (otherSettings.isPresent()) {
      return otherSettings;
    }
    if (!refused.isEmpty()) {
      return Optional.of(
          "the data of this node was lost: "
              + String.join(", ", refused)
              + " knew it with another disk, so it must not vote again unless it has rejoinEmpty");
    }
    List<String> missing = new ArrayList<>(settings.peers());
    missing.removeAll(confirmed);
    return Optional.of(
        "this node has no data and waits until "
            + String.join(", ", missing)
            + " confirmed that it is new");
  }

  LogRecord record() {
    return new LogRecord.Disks(
        own,
        groups.isAdmitted(),
        known.entrySet().stream()
            .map(each -> new LogRecord.KnownDisk(each.getKey(), each.getValue()))
            .toList(),
        forgotten,
        // The log of a node that must still understand older ones cannot hold them.
        settings.reads().byFollowers() ? settings.founders() : List.of());
  }

  private void admitIfConfirmed() {
    if (confirmed.size() == settings.peers().size()) {
      forgotten = rules.epochsWithoutVote(forgotten);
      groups.admit(forgotten);
      memberOf.forEach(groups::hostAgain);
      persist();
    }
  }

  private void persist() {
    ticket = groups.persist(record());
  }
}
