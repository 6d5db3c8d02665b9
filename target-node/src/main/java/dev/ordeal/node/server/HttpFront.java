package dev.ordeal.node.server;

import dev.ordeal.node.config.Endpoint;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.Closeable;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;

/**
 * An HTTP port, served by one thread that never waits for a client.
 *
 * <p>{@link HttpConnections} limits what clients can occupy.
 */
// The handlers of Netty learn of every failure, so its futures need no check.
// A user's project may bring Netty 4.1, which has only the deprecated NioEventLoopGroup.
@SuppressWarnings({"deprecation", "FutureReturnValueIgnored"})
final class HttpFront implements Closeable {

  private static final int BACKLOG = 256;

  private static final long TICK_MILLIS = 500;
  private static final long DRAIN_MILLIS = 500;
  private static final long END_MILLIS = 2000;

  private final NioEventLoopGroup thread;
  private final HttpConnections connections = new HttpConnections();
  private Channel listener;
  private volatile HttpCall.Handler handler;

  private HttpFront(String name) {
    thread = new NioEventLoopGroup(1, new DefaultThreadFactory("http-" + name, true));
  }

  /**
   * Binds a port; {@link #start} begins to serve.
   *
   * @param name identifies the port in error messages and in the name of its thread
   * @throws StartException if the port is taken
   */
  static HttpFront bind(String name, Endpoint endpoint) throws StartException {
    InetSocketAddress address;
    try {
      address = endpoint.resolve();
    } catch (UnknownHostException e) {
      throw StartException.cannotListen(name, endpoint, e);
    }
    HttpFront front = new HttpFront(name);
    ChannelFuture bound = front.bootstrap().bind(address).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      front.close();
      throw StartException.cannotListen(name, endpoint, bound.cause());
    }
    front.listener = bound.channel();
    return front;
  }

  private ServerBootstrap bootstrap() {
    return new ServerBootstrap()
        .group(thread)
        .channel(NioServerSocketChannel.class)
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        // Connections wait in the kernel until the node can serve them.
        .option(ChannelOption.AUTO_READ, false)
        .childOption(ChannelOption.TCP_NODELAY, true)
        // Pools would keep more memory than a small node needs.
        .childOption(ChannelOption.ALLOCATOR, new UnpooledByteBufAllocator(false))
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                HttpConnection connection = new HttpConnection(connections);
                channel
                    .pipeline()
                    .addLast(
                        connection,
                        new HttpServerCodec(),
                        new Bodies(),
                        new FlowControlHandler(),
                        new HttpRequests(connection, handler));
              }
            });
  }

  /** Starts serving. */
  void start(HttpCall.Handler requests) {
    handler = requests;
    thread.scheduleWithFixedDelay(
        () -> connections.tick(System.nanoTime()), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    listener.config().setAutoRead(true);
  }

  /** Runs a task on the thread of this port, once that has read the requests that have arrived. */
  void afterWaitingRequests(Runnable task) {
    thread.execute(task);
  }

  /** Sends the answers that are ready, then closes every connection. */
  @Override
  public void close() {
    if (listener != null) {
      listener.close().awaitUninterruptibly(DRAIN_MILLIS);
    }
    if (!thread.isShuttingDown()) {
      thread.submit(() -> {}).awaitUninterruptibly(DRAIN_MILLIS);
    }
    thread
        .shutdownGracefully(0, DRAIN_MILLIS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(END_MILLIS);
  }

  /** Completes requests with their bodies, up to the largest size. */
  private static final class Bodies extends HttpObjectAggregator {

    Bodies() {
      super(KeyValueRequest.BODY_BYTES_MAX);
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext ctx, HttpMessage oversized) {
      HttpRequests.refuse(
          ctx, "body: expected at most " + KeyValueRequest.BODY_BYTES_MAX + " bytes");
    }
  }
}
