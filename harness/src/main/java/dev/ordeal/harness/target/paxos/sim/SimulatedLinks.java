package dev.ordeal.harness.target.paxos.sim;

import dev.ordeal.harness.target.SimulatedHost;
import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.policy.LinkRules;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The links of a simulated process to its peers, with the guarantees of the real ones: corrupt
 * frames are dropped, and a message only reaches the incarnation of the peer that it was sent to.
 *
 * <p>The simulated network has no connections. It loses, duplicates and reorders frames by itself.
 * So where a real link would close its connection and dial again, this one only drops the frame.
 */
final class SimulatedLinks {
  /** The delay of the real links between two connection attempts. */
  private static final long REDIAL_NANOS = 200_000_000L;

  /** The size of the real links' queue. */
  private static final int WAITING_MAX = 1024;

  private static final long WAITING_NANOS_MAX = 1_000_000_000L;

  private static final class QueuedFrame {
    private final byte[] messages;
    private final long since;

    private QueuedFrame(byte[] messages, long since) {
      this.messages = messages;
      this.since = since;
    }
  }

  /** The state of the link to one peer, in both directions. */
  private static final class PeerState {
    /** The incarnation of the peer that welcomed this process; 0 for none. */
    private long welcomedBy;

    /** The latest incarnation of the peer that this process welcomed; 0 for none. */
    private long welcomed;

    private final Deque<QueuedFrame> waiting = new ArrayDeque<>();
    private boolean dialled;
    private long dialledAt;
  }

  /** Observes which incarnations a process accepts messages from. */
  interface Listener {
    /** Messages from {@code sender} are accepted; {@code welcomed} is the latest incarnation. */
    void heard(String peer, long sender, long welcomed);
  }

  private final SimulatedHost host;
  private final Listener listener;
  private final long incarnation;
  private final FormatVersion format;
  private final LinkRules rules;

  /** Sorted by name. */
  private final Map<String, PeerState> peers = new LinkedHashMap<>();

  SimulatedLinks(
      SimulatedHost host,
      long incarnation,
      FormatVersion format,
      LinkRules rules,
      Listener listener) {
    this.format = format;
    this.host = host;
    this.listener = listener;
    this.incarnation = incarnation;
    this.rules = rules;
    host.nodes().stream()
        .filter(node -> !node.equals(host.node()))
        .sorted()
        .forEach(node -> peers.put(node, new PeerState()));
  }

  /** Sends a hello to every peer. */
  void dial() {
    peers.forEach(this::dial);
  }

  /** Sends the messages of one frame, or queues them until the peer has welcomed this process. */
  void send(String name, byte[] messages) {
    PeerState peer = peers.get(name);
    if (peer.welcomedBy > 0) {
      transmit(name, peer, messages);
      return;
    }
    if (peer.waiting.size() >= WAITING_MAX) {
      peer.waiting.removeFirst();
    }
    peer.waiting.addLast(new QueuedFrame(messages, host.nanoTime()));
    if (!peer.dialled || host.nanoTime() - peer.dialledAt >= REDIAL_NANOS) {
      dial(name, peer);
    }
  }

  /** Takes a frame; returns it if it has messages for the node or refuses it, else null. */
  LinkFrame receive(String name, byte[] bytes) {
    LinkFrame frame = LinkFrame.decode(bytes);
    if (frame == null) {
      return null;
    }
    PeerState peer = peers.get(name);
    switch (frame.kind()) {
      case LinkFrame.HELLO -> welcome(name, peer, frame);
      case LinkFrame.WELCOME -> welcomed(name, peer, frame);
      case LinkFrame.RESET -> reset(peer, frame);
      case LinkFrame.OUTDATED -> {
        return frame.receiver() == incarnation ? frame : null;
      }
      case LinkFrame.MESSAGES -> {
        boolean forThisProcess = frame.receiver() == incarnation;
        if (forThisProcess && accepts(peer.welcomed, frame.sender())) {
          listener.heard(name, frame.sender(), peer.welcomed);
          return frame;
        }
        // A wiped peer can reuse an incarnation number, so its sender has to say hello again too.
        if (!forThisProcess || frame.sender() > peer.welcomed) {
          sendControl(name, LinkFrame.RESET, frame.sender());
        }
      }
      default -> throw new IllegalStateException("unknown frame kind " + frame.kind());
    }
    return null;
  }

  private void dial(String name, PeerState peer) {
    peer.dialled = true;
    peer.dialledAt = host.nanoTime();
    sendControl(name, LinkFrame.HELLO, 0);
  }

  /** An incarnation is accepted until a later one is welcomed. */
  private boolean accepts(long welcomed, long sender) {
    return sender == welcomed || (sender < welcomed && rules.accepts(welcomed, sender));
  }

  private void welcome(String name, PeerState peer, LinkFrame hello) {
    if (rules.accepts(peer.welcomed, hello.sender())) {
      peer.welcomed = Math.max(peer.welcomed, hello.sender());
      sendControl(name, LinkFrame.WELCOME, hello.sender());
    } else {
      host.send(name, LinkFrame.encode(LinkFrame.OUTDATED, format, peer.welcomed, hello.sender()));
    }
  }

  private void welcomed(String name, PeerState peer, LinkFrame welcome) {
    if (welcome.receiver() != incarnation || welcome.sender() < peer.welcomedBy) {
      return;
    }
    peer.welcomedBy = welcome.sender();
    long now = host.nanoTime();
    for (QueuedFrame each : peer.waiting) {
      if (now - each.since <= WAITING_NANOS_MAX) {
        transmit(name, peer, each.messages);
      }
    }
    peer.waiting.clear();
  }

  private void reset(PeerState peer, LinkFrame reset) {
    if (reset.receiver() == incarnation) {
      peer.welcomedBy = 0;
    }
  }

  private void transmit(String name, PeerState peer, byte[] messages) {
    host.send(
        name, LinkFrame.encode(LinkFrame.MESSAGES, format, incarnation, peer.welcomedBy, messages));
  }

  private void sendControl(String name, int kind, long receiver) {
    host.send(name, LinkFrame.encode(kind, format, incarnation, receiver));
  }
}
