package dev.ordeal.node.server;

import dev.ordeal.node.config.ClusterSecret;
import dev.ordeal.node.config.Endpoint;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.policy.LinkRules;
import java.io.Closeable;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The links between a node and its peers, in both directions. */
final class PeerNetwork implements Closeable {

  private static final int BACKLOG = 64;

  private static final long ACCEPT_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final Logger LOG = LoggerFactory.getLogger(PeerNetwork.class);

  private final ServerSocket listener;
  private final Handshake self;
  private final ClusterSecret secret;
  private final InboundConnections inbound;
  private final InboundConnection.Receiver receiver;
  private final Map<String, PeerLink> links = new TreeMap<>();
  private Thread listening;
  private volatile boolean closed;

  /**
   * @param listener a bound socket, which this class closes
   * @param self the handshake of this node
   * @param peers the addresses of the other members
   * @param outdated takes a later incarnation of this node for which a peer refuses it
   */
  PeerNetwork(
      ServerSocket listener,
      Handshake self,
      ClusterSecret secret,
      Map<String, Endpoint> peers,
      LinkRules rules,
      InboundConnection.Receiver receiver,
      LongConsumer outdated)
      throws IOException {
    this.listener = listener;
    this.self = self;
    this.secret = secret;
    this.inbound = new InboundConnections(self, peers.keySet(), rules);
    this.receiver = receiver;
    for (var peer : peers.entrySet()) {
      links.put(
          peer.getKey(), new PeerLink(peer.getKey(), peer.getValue(), self, secret, outdated));
    }
  }

  /**
   * Binds the port; {@link #start} begins to accept connections.
   *
   * @throws StartException if the port is taken
   */
  static ServerSocket bind(Endpoint endpoint) throws StartException {
    ServerSocket socket = null;
    try {
      socket = new ServerSocket();
      // Otherwise a restarted node would have to wait until its old connections time out.
      socket.setReuseAddress(true);
      socket.bind(endpoint.resolve(), BACKLOG);
      return socket;
    } catch (IOException e) {
      release(socket);
      throw StartException.cannotListen("peer", endpoint, e);
    }
  }

  /** Releases a port; null is ignored. */
  static void release(ServerSocket listener) {
    try {
      if (listener != null) {
        listener.close();
      }
    } catch (IOException e) {
      LOG.debug("closing the peer listener: {}", e.getMessage());
    }
  }

  /** Starts to accept connections and to dial the peers. */
  void start() {
    listening = NodeThreads.start("peer-listen", this::listen);
    links.values().forEach(link -> NodeThreads.start("to-" + link.peer(), link));
  }

  /**
   * Queues a message to a peer for the next {@link #flush}; never blocks. A message to a node that
   * joined after this one was configured is lost.
   */
  void send(String peer, Message message) {
    PeerLink link = links.get(peer);
    if (link != null) {
      link.send(message);
    }
  }

  /** Sends the queued messages, those for one peer together. */
  void flush() {
    links.values().forEach(PeerLink::flush);
  }

  /** The outbound links, sorted by the name of the peer. */
  Collection<PeerLink> links() {
    return links.values();
  }

  @Override
  public void close() {
    closed = true;
    release(listener);
    links.values().forEach(PeerLink::close);
    inbound.closeAll();
    // The port is free only once the accepting thread has ended.
    NodeThreads.join(listening);
  }

  private void listen() {
    while (!closed) {
      try {
        Socket socket = listener.accept();
        InboundConnection link = new InboundConnection(socket, self, secret, inbound, receiver);
        if (closed) {
          link.close();
        } else {
          inbound.opened(link);
          NodeThreads.start("from-peer", link);
        }
      } catch (IOException e) {
        if (!closed) {
          LOG.warn("accepting a peer failed: {}", e.getMessage());
          // Most likely out of file descriptors; an immediate retry would fail again.
          LockSupport.parkNanos(ACCEPT_PAUSE_NANOS);
        }
      }
    }
  }
}
