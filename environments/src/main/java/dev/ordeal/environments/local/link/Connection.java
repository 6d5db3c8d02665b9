package dev.ordeal.environments.local.link;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;

/**
 * Carries one connection through a link: the client's socket in front, the node's socket at the
 * back, and a forwarder for each direction. Used only in the loop's thread.
 */
final class Connection {
  private final SelectorLoop loop;
  private final SocketChannel front;
  private final SocketChannel back;
  private final SelectionKey frontKey;
  private final SelectionKey backKey;
  private final Forwarder toBack;
  private final Forwarder toFront;
  private final Consumer<Connection> gone;
  private long alarmNanos = Long.MAX_VALUE;
  private boolean connected;
  private boolean closed;

  /** The forwarder that carries a reset; null while neither side was reset. */
  private Forwarder resetCarrier;

  private Connection(
      SelectorLoop loop,
      SocketChannel front,
      SocketChannel back,
      Forwarder toBack,
      Forwarder toFront,
      Consumer<Connection> gone)
      throws IOException {
    this.loop = loop;
    this.front = front;
    this.back = back;
    this.toBack = toBack;
    this.toFront = toFront;
    this.gone = gone;
    this.frontKey = loop.register(front, this::turn);
    this.backKey = loop.register(back, this::turn);
  }

  /**
   * Connects to the node for a client's connection that was accepted.
   *
   * @param gone called when the connection is closed
   */
  static Connection dial(
      SelectorLoop loop,
      SocketChannel front,
      InetSocketAddress node,
      DirectionState forward,
      DirectionState backward,
      Consumer<Connection> gone)
      throws IOException {
    SocketChannel back = SocketChannel.open();
    try {
      front.setOption(StandardSocketOptions.TCP_NODELAY, true);
      back.setOption(StandardSocketOptions.TCP_NODELAY, true);
      back.setOption(StandardSocketOptions.SO_RCVBUF, LinkListener.RECEIVE_BUFFER_BYTES);
      Forwarder toBack = new Forwarder(front, back, forward, loop.now());
      Forwarder toFront = new Forwarder(back, front, backward, loop.now());
      Connection connection = new Connection(loop, front, back, toBack, toFront, gone);
      connection.begin(node);
      return connection;
    } catch (IOException e) {
      back.close();
      throw e;
    }
  }

  private void begin(InetSocketAddress node) {
    try {
      connected = back.connect(node);
    } catch (IOException e) {
      abort();
      return;
    }
    turn();
  }

  /** Returns whether the client may still send. */
  boolean hasClient() {
    return front.isOpen() && !toBack.done();
  }

  /** Returns whether both sides are closed. */
  boolean isClosed() {
    return closed;
  }

  /**
   * Forwards available data in both directions; called when a channel is ready, a cut has changed
   * or a timer is due.
   */
  void turn() {
    if (closed) {
      return;
    }
    if (resetCarrier != null) {
      passOnReset();
      return;
    }
    if (!connected && !finishConnect()) {
      return;
    }
    long now = loop.now();
    if (pull(toBack, now) && pull(toFront, now) && push(toBack, now) && push(toFront, now)) {
      if (toBack.done() && toFront.done()) {
        close();
      } else {
        updateInterest(now);
      }
    }
  }

  private boolean finishConnect() {
    try {
      connected = back.finishConnect();
    } catch (IOException e) {
      abort();
      return false;
    }
    if (!connected) {
      backKey.interestOps(SelectionKey.OP_CONNECT);
    }
    return connected;
  }

  private boolean pull(Forwarder forwarder, long nowNanos) {
    try {
      forwarder.pull(nowNanos);
      return true;
    } catch (IOException e) {
      reset(forwarder);
      return false;
    }
  }

  private boolean push(Forwarder forwarder, long nowNanos) {
    try {
      forwarder.push(nowNanos);
      return true;
    } catch (IOException e) {
      reset(forwarder == toBack ? toFront : toBack);
      return false;
    }
  }

  /**
   * The forwarder's source was reset; the reset travels in its direction, or waits while that is
   * cut.
   */
  private void reset(Forwarder forwarder) {
    resetCarrier = forwarder;
    closeQuietly(forwarder.source());
    (forwarder == toBack ? toFront : toBack).discard();
    passOnReset();
  }

  /** Passes a reset on, after the data that was sent before it. */
  private void passOnReset() {
    long now = loop.now();
    try {
      resetCarrier.push(now);
    } catch (IOException e) {
      abort();
      return;
    }
    if (!resetCarrier.state().isCut()) {
      if (resetCarrier.lastDueNanos() - now <= 0) {
        abort();
        return;
      }
      awaitTime(resetCarrier.lastDueNanos());
      awaitTime(resetCarrier.nextDueNanos(now));
    }
    SelectionKey other = resetCarrier == toBack ? backKey : frontKey;
    if (other.isValid()) {
      other.interestOps(resetCarrier.wantsToPush(now) ? SelectionKey.OP_WRITE : 0);
    }
  }

  /** Schedules a turn for this time. */
  private void awaitTime(long nanos) {
    if (nanos != Long.MAX_VALUE && (alarmNanos == Long.MAX_VALUE || nanos - alarmNanos < 0)) {
      alarmNanos = nanos;
      loop.at(
          nanos,
          () -> {
            if (alarmNanos == nanos) {
              alarmNanos = Long.MAX_VALUE;
            }
            turn();
          });
    }
  }

  private void updateInterest(long nowNanos) {
    awaitTime(toBack.nextDueNanos(nowNanos));
    awaitTime(toFront.nextDueNanos(nowNanos));
    frontKey.interestOps(
        (toBack.wantsToPull() ? SelectionKey.OP_READ : 0)
            | (toFront.wantsToPush(nowNanos) ? SelectionKey.OP_WRITE : 0));
    backKey.interestOps(
        (toFront.wantsToPull() ? SelectionKey.OP_READ : 0)
            | (toBack.wantsToPush(nowNanos) ? SelectionKey.OP_WRITE : 0));
  }

  /** Resets both sides at once and discards held data. */
  void abort() {
    linger(front);
    linger(back);
    close();
  }

  private void close() {
    if (closed) {
      return;
    }
    closed = true;
    toBack.discard();
    toFront.discard();
    closeQuietly(front);
    closeQuietly(back);
    gone.accept(this);
  }

  private static void linger(SocketChannel channel) {
    try {
      if (channel.isOpen()) {
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
      }
    } catch (IOException e) {
      // Then it is closed without a reset, which the other end notices too.
    }
  }

  static void closeQuietly(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      // The descriptor is released anyway, and unsent data does not matter.
    }
  }
}
