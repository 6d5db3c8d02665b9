package dev.ordeal.environments.local.link;

import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Optional;

/**
 * The front of a link: accepts connections, refuses them or leaves them unanswered. Used only in
 * the loop's thread.
 */
final class LinkListener {
  /** How new connections are treated. */
  enum State {
    /** Refused with a reset, because the node does not listen. */
    REFUSING,
    /** Accepted and forwarded to the node. */
    OPEN,
    /** Not answered, because a direction is cut. */
    SILENT
  }

  /** Limits how much the kernel buffers before the sender of a held connection has to wait. */
  static final int RECEIVE_BUFFER_BYTES = 64 * 1024;

  private static final Log LOG = Log.of(LinkListener.class);

  /** Handles accepted connections. */
  interface Server {
    /** Takes over an accepted connection. */
    void serve(SocketChannel accepted) throws IOException;
  }

  private final SelectorLoop loop;
  private final InetSocketAddress front;
  private final int backlog;
  private final Server server;
  private final boolean sharesPort;
  private State state = State.REFUSING;
  private ServerSocketChannel listener;
  private SelectionKey key;
  private BacklogFiller backlogFiller;

  LinkListener(SelectorLoop loop, InetSocketAddress front, int backlog, Server server) {
    this(loop, front, backlog, server, /* sharesPort= */ false);
  }

  /** Creates a listener; one that shares its port can listen beside a socket that holds it. */
  LinkListener(
      SelectorLoop loop, InetSocketAddress front, int backlog, Server server, boolean sharesPort) {
    this.sharesPort = sharesPort;
    this.loop = loop;
    this.front = front;
    this.backlog = backlog;
    this.server = server;
  }

  /**
   * Changes the treatment of new connections. Those that the kernel has already accepted are
   * served.
   *
   * @return the backlog to fill, if the listener became silent
   * @throws IOException if it cannot listen on the address
   */
  Optional<BacklogFiller> switchTo(State next) throws IOException {
    if (next == state) {
      return Optional.empty();
    }
    if (next == State.REFUSING) {
      close();
      return Optional.empty();
    }
    if (listener == null) {
      listen();
    }
    acceptAll();
    if (backlogFiller != null) {
      backlogFiller.release();
      backlogFiller = null;
    }
    state = next;
    if (next == State.OPEN) {
      key.interestOps(SelectionKey.OP_ACCEPT);
      return Optional.empty();
    }
    key.interestOps(0);
    backlogFiller = new BacklogFiller(front, backlog);
    return Optional.of(backlogFiller);
  }

  private void listen() throws IOException {
    ServerSocketChannel opened = ServerSocketChannel.open();
    try {
      opened.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES);
      if (sharesPort) {
        opened.setOption(StandardSocketOptions.SO_REUSEPORT, true);
      }
      opened.bind(front, backlog);
      key = loop.register(opened, this::acceptAll);
      listener = opened;
    } catch (IOException e) {
      opened.close();
      throw new IOException("a link cannot listen on " + front + ": " + e.getMessage(), e);
    }
  }

  private void acceptAll() {
    try {
      for (SocketChannel next = listener.accept(); next != null; next = listener.accept()) {
        accepted(next);
      }
    } catch (IOException e) {
      LOG.warn("cannot accept a connection to {}", front, e);
    }
  }

  private void accepted(SocketChannel channel) throws IOException {
    try {
      if (backlogFiller != null && backlogFiller.isOurs(channel)) {
        channel.close();
      } else {
        server.serve(channel);
      }
    } catch (IOException e) {
      LOG.debug("a connection to {} ended before it was forwarded", front, e);
      channel.close();
    }
  }

  /** Refuses connections from now on, and resets those that were not accepted yet. */
  void close() throws IOException {
    state = State.REFUSING;
    if (backlogFiller != null) {
      backlogFiller.release();
      backlogFiller = null;
    }
    if (listener != null) {
      listener.close();
      listener = null;
    }
  }
}
