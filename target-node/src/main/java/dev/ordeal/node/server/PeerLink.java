package dev.ordeal.node.server;

import dev.ordeal.node.config.ClusterSecret;
import dev.ordeal.node.config.Endpoint;
import dev.ordeal.node.paxos.Message;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The link from this node to one peer: a queue, and a thread that keeps a connection open.
 *
 * <p>Each direction has its own connection, opened by the sender. So a fault from A to B does not
 * affect the messages from B to A.
 */
final class PeerLink implements Runnable, Closeable {

  /** Short, so that a healed network or a restarted peer is noticed soon. */
  private static final long BACKOFF_MILLIS = 200;

  private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);

  private final String peer;
  private final Endpoint endpoint;
  private final Handshake self;
  private final ClusterSecret secret;
  private final LongConsumer outdated;
  private final Selector selector;
  private final LinkQueue queue = new LinkQueue();
  private final AtomicBoolean woken = new AtomicBoolean();
  private long connections;
  private final AtomicLong frames = new AtomicLong();

  /** Null until the peer has welcomed this node. */
  private volatile OutboundConnection open;

  private volatile String problem = "";
  private volatile boolean closed;

  /**
   * @param self the handshake of this node
   * @param outdated takes a later incarnation of this node for which the peer refuses it
   */
  PeerLink(
      String peer, Endpoint endpoint, Handshake self, ClusterSecret secret, LongConsumer outdated)
      throws IOException {
    this.peer = peer;
    this.endpoint = endpoint;
    this.self = self;
    this.secret = secret;
    this.outdated = outdated;
    this.selector = Selector.open();
  }

  /** Queues a message for the next {@link #flush}; never blocks. */
  void send(Message message) {
    queue.add(message, System.nanoTime());
  }

  /**
   * Sends the queued messages together; never blocks. The caller writes them itself if it can,
   * because waking the link's thread costs more than the write.
   */
  void flush() {
    OutboundConnection connection = open;
    if (queue.size() == 0 || (connection != null && connection.trySend(queue))) {
      return;
    }
    if (woken.compareAndSet(false, true)) {
      selector.wakeup();
    }
  }

  String peer() {
    return peer;
  }

  /** Whether the connection to the peer is open. */
  boolean connected() {
    return open != null;
  }

  /** The reason why the last connection failed or ended; empty while connected. */
  String problem() {
    return connected() ? "" : problem;
  }

  LinkQueue queue() {
    return queue;
  }

  /** The number of frames with messages so far. */
  long frames() {
    return frames.get();
  }

  @Override
  public void close() {
    closed = true;
    selector.wakeup();
  }

  @Override
  public void run() {
    String lastReason = "";
    while (!closed) {
      String reason = connectAndServe();
      if (!closed && !reason.equals(lastReason)) {
        LOG.info("link to {} at {} down: {}", peer, endpoint, reason);
      }
      lastReason = reason;
      problem = reason;
      backOff();
    }
    closeSelector();
  }

  /** Serves one connection, and returns the reason why it ended. */
  private String connectAndServe() {
    try (OutboundConnection connection = OutboundConnection.dial(endpoint, selector, frames)) {
      connections++;
      Handshake welcome = connection.shakeHands(self.on(connections), secret, peer);
      LOG.info("link to {} at {} up, incarnation {}", peer, endpoint, welcome.incarnation());
      open = connection;
      while (!closed) {
        woken.set(false);
        connection.turn(queue);
      }
      return "closed";
    } catch (OutdatedException e) {
      outdated.accept(e.seen());
      return e.getMessage();
    } catch (IOException | RuntimeException e) {
      return e.getMessage() == null ? e.toString() : e.getMessage();
    } finally {
      open = null;
    }
  }

  private void backOff() {
    try {
      long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BACKOFF_MILLIS);
      long left = BACKOFF_MILLIS;
      while (left > 0 && !closed) {
        // A new message also wakes the selector, but must not shorten the wait.
        selector.select(left);
        left = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime());
      }
    } catch (IOException e) {
      LOG.warn("link to {}: {}", peer, e.getMessage());
    }
  }

  private void closeSelector() {
    try {
      selector.close();
    } catch (IOException e) {
      LOG.warn("link to {}: {}", peer, e.getMessage());
    }
  }
}
