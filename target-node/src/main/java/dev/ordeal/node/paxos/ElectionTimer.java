package dev.ordeal.node.paxos;

import java.util.SplittableRandom;

/** The election timeout of a group: tells when this node should campaign. */
final class ElectionTimer {
  private final Timing timing;
  private final SplittableRandom random;
  private long heardLeaderAt;

  /**
   * The start of a guard that {@link #forgetLeader} must not end. It protects a leader that this
   * node may have acknowledged before it restarted, or before its clock jumped.
   */
  private long guardedFrom;

  private long campaignAt;

  /**
   * Starts with a full wait and usually with a guard, because a leader may have been heard just
   * before this start.
   */
  ElectionTimer(Timing timing, SplittableRandom random, boolean guarding, long now) {
    this.timing = timing;
    this.random = random;
    heardLeader(now);
    heardLeaderAt = guarding ? now : now - timing.guardNanos();
    guardedFrom = heardLeaderAt;
  }

  /** Tells it that this node has acknowledged no leader of the group since an earlier time. */
  void guardedSince(long nanos) {
    guardedFrom = Math.min(guardedFrom, nanos);
  }

  /** Restarts the guard and the wait after a message from the leader. */
  void heardLeader(long now) {
    heardLeaderAt = now;
    restart(now);
  }

  /**
   * Restarts the guard because the clock may have jumped: less time may have passed since the last
   * message from the leader than the clock shows.
   */
  void clockJumped(long now) {
    heardLeaderAt = now;
    guardedFrom = now;
    campaignAt = Math.max(campaignAt, now + timing.guardNanos());
  }

  /**
   * Ends the guard, because the leader that it protects no longer leads. A guard that began with a
   * restart or a clock jump goes on, since it may protect a later leader.
   */
  void forgetLeader(long now) {
    heardLeaderAt = Math.max(guardedFrom, now - timing.guardNanos());
    restart(now);
  }

  /** Starts a new random wait without a guard. */
  void restart(long now) {
    campaignAt =
        now
            + random.nextLong(
                timing.electionTimeoutNanosMin(), timing.electionTimeoutNanosMax() + 1);
  }

  /** Whether the leader was heard so recently that this node refuses to help an election. */
  boolean isGuarding(long now) {
    return now - heardLeaderAt < timing.guardNanos();
  }

  boolean hasExpired(long now) {
    return now >= campaignAt;
  }

  long campaignAt() {
    return campaignAt;
  }
}
