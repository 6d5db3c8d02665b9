package dev.ordeal.node.paxos;

import java.util.Arrays;

/** When a leader heard from its peers. Silence of at most a guard is normal. */
final class PeerContacts {
  private final Membership membership;
  private final long guardNanos;

  /** In the order of the peers: the time of the last message. */
  private final long[] heardAt;

  /** In the order of the peers: the end of the last silence. */
  private final long[] steadySince;

  PeerContacts(Membership membership, long guardNanos, long now) {
    this.membership = membership;
    this.guardNanos = guardNanos;
    this.heardAt = new long[membership.peers().size()];
    this.steadySince = new long[heardAt.length];
    Arrays.fill(heardAt, now);
    Arrays.fill(steadySince, now);
  }

  /** Notes a message; those of strangers are ignored. */
  void heard(String from, long now) {
    int peer = membership.peers().indexOf(from);
    if (peer >= 0) {
      if (!isReachable(peer, now)) {
        steadySince[peer] = now;
      }
      heardAt[peer] = now;
    }
  }

  /** Whether a peer, given by its index, was heard recently. */
  boolean isReachable(int peer, long now) {
    return now - heardAt[peer] <= guardNanos;
  }

  /** Whether a node is a peer that has been reachable for this long. */
  boolean isSteady(String node, long forNanos, long now) {
    int peer = membership.peers().indexOf(node);
    return peer >= 0 && isReachable(peer, now) && now - steadySince[peer] >= forNanos;
  }

  /** The number of peers that were heard within this time. */
  int heardWithin(long nanos, long now) {
    return (int) Arrays.stream(heardAt).filter(at -> now - at <= nanos).count();
  }
}
