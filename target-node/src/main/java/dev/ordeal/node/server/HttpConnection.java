package dev.ordeal.node.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;

/**
 * One connection of a client: what it waits for, since when, and how many bytes it holds. It sees
 * the bytes before they are decoded and after they are encoded.
 */
// The handlers of Netty learn of every failure, so its futures need no check.
@SuppressWarnings("FutureReturnValueIgnored")
final class HttpConnection extends ChannelDuplexHandler {

  enum Phase {
    /** Waits for the next request. */
    IDLE,
    /** A part of a request has arrived. */
    RECEIVING,
    /** The node works on the request; the client cannot speed it up. */
    WORKING,
    /** The client reads the answer. */
    SENDING
  }

  private final HttpConnections connections;
  private ChannelHandlerContext context;
  private Phase phase = Phase.IDLE;
  private long since = System.nanoTime();
  private long received;
  private long unsent;

  HttpConnection(HttpConnections connections) {
    this.connections = connections;
  }

  Phase phase() {
    return phase;
  }

  /** The time at which the phase began. */
  long since() {
    return since;
  }

  long bytes() {
    return received + unsent;
  }

  void enter(Phase next) {
    phase = next;
    since = System.nanoTime();
    if (next == Phase.IDLE) {
      connections.changed(this, -received);
      received = 0;
    }
  }

  void close() {
    connections.closed(this);
    context.close();
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    context = ctx;
    connections.opened(this);
    ctx.fireChannelActive();
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    connections.closed(this);
    ctx.fireChannelInactive();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (phase == Phase.IDLE) {
      enter(Phase.RECEIVING);
    }
    int size = ((ByteBuf) message).readableBytes();
    received += size;
    connections.changed(this, size);
    ctx.fireChannelRead(message);
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    int size = ((ByteBuf) message).readableBytes();
    unsent += size;
    connections.changed(this, size);
    ChannelPromise written = promise.unvoid();
    written.addListener(done -> {
      unsent -= size;
      connections.changed(this, -size);
    });
    ctx.write(message, written);
  }
}
