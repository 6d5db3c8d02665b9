package dev.ordeal.node.server;

import dev.ordeal.node.policy.LinkRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which connections of the peers are accepted: only the newest one of each peer.
 *
 * <p>A proxy may deliver an old connection after a new one. A peer whose incarnation has gone down
 * was replaced or has lost its disk, so it is refused too.
 */
final class InboundConnections {

  /** Limits the threads and memory of strangers. A peer is one only for two round trips. */
  static final int STRANGERS_MAX = 32;

  private final Handshake self;
  private final Set<String> peers;
  private final LinkRules rules;
  private final Map<String, Handshake> newest = new HashMap<>();
  private final Map<String, InboundConnection> serving = new HashMap<>();

  /** Connections whose other side has not proved to be a peer, oldest first. */
  private final Set<InboundConnection> strangers = new LinkedHashSet<>();

  InboundConnections(Handshake self, Set<String> peers, LinkRules rules) {
    this.self = self;
    this.rules = rules;
    this.peers = Set.copyOf(peers);
  }

  /** Registers a new connection. If there are too many strangers, closes the oldest one. */
  synchronized void opened(InboundConnection connection) {
    strangers.add(connection);
    if (strangers.size() > STRANGERS_MAX) {
      Iterator<InboundConnection> oldest = strangers.iterator();
      oldest.next().close();
      oldest.remove();
    }
  }

  synchronized void ended(InboundConnection connection) {
    strangers.remove(connection);
    serving.values().remove(connection);
  }

  /**
   * Admits a connection that has proved to know the secret, and closes the peer's older one.
   *
   * @return the reason for a refusal; empty if the connection was admitted
   */
  synchronized String admit(Handshake handshake, InboundConnection connection) {
    if (!handshake.cluster().equals(self.cluster())) {
      return "expected cluster " + self.cluster() + ", found " + handshake.cluster();
    }
    if (!peers.contains(handshake.node())) {
      return "expected one of the other members, found " + handshake.node();
    }
    Handshake known = newest.get(handshake.node());
    boolean isOlder = known != null && handshake.incarnation() < known.incarnation();
    if (isOlder && !rules.accepts(known.incarnation(), handshake.incarnation())) {
      return "incarnation went down from "
          + known.incarnation()
          + " to "
          + handshake.incarnation()
          + ": an old connection, or a lost disk";
    }
    if (isOlder) {
      return "";
    }
    if (known != null && !handshake.isNewerThan(known)) {
      return "a later connection has been admitted";
    }
    newest.put(handshake.node(), handshake);
    strangers.remove(connection);
    InboundConnection older = serving.put(handshake.node(), connection);
    if (older != null) {
      older.close();
    }
    return "";
  }

  /** The latest incarnation of the sender; 0 if there is none, or if it is still connected. */
  synchronized long endedIncarnation(Handshake handshake) {
    Handshake latest = newest.get(handshake.node());
    boolean isKnown = latest != null && latest.cluster().equals(handshake.cluster());
    return isKnown && !serving.containsKey(handshake.node()) ? latest.incarnation() : 0;
  }

  /** Whether frames of this connection are still accepted. */
  synchronized boolean isCurrent(Handshake handshake) {
    Handshake latest = newest.get(handshake.node());
    boolean isOlder = handshake.incarnation() < latest.incarnation();
    return isOlder
        ? rules.accepts(latest.incarnation(), handshake.incarnation())
        : handshake.equals(latest);
  }

  void closeAll() {
    List<InboundConnection> connections;
    synchronized (this) {
      connections = new ArrayList<>(strangers);
      connections.addAll(serving.values());
    }
    connections.forEach(InboundConnection::close);
  }
}
