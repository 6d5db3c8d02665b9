package dev.ordeal.node.server;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the complete requests of one connection to a handler, one at a time. It reads the next
 * request only once the client has taken the whole answer.
 */
// The handlers of Netty learn of every failure, so its futures need no check.
@SuppressWarnings("FutureReturnValueIgnored")
final class HttpRequests extends SimpleChannelInboundHandler<FullHttpRequest> {

  private static final Logger LOG = LoggerFactory.getLogger(HttpRequests.class);

  private final HttpConnection connection;
  private final HttpCall.Handler handler;

  HttpRequests(HttpConnection connection, HttpCall.Handler handler) {
    this.connection = connection;
    this.handler = handler;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, FullHttpRequest request) {
    if (request.decoderResult().isFailure()) {
      refuse(ctx, "not HTTP: " + request.decoderResult().cause().getMessage());
      return;
    }
    URI uri;
    try {
      uri = new URI(request.uri());
    } catch (URISyntaxException e) {
      refuse(ctx, "malformed path: " + e.getMessage());
      return;
    }
    connection.enter(HttpConnection.Phase.WORKING);
    ctx.channel().config().setAutoRead(false);
    boolean keepAlive = HttpUtil.isKeepAlive(request);
    handler.handle(
        new HttpCall(
            request.method().name(),
            uri,
            request.headers()::get,
            ByteBufUtil.getBytes(request.content())),
        reply -> execute(ctx, () -> answer(ctx, reply, keepAlive)));
  }

  private static void execute(ChannelHandlerContext ctx, Runnable answer) {
    try {
      ctx.executor().execute(answer);
    } catch (RejectedExecutionException e) {
      LOG.debug("dropped an answer after the close: {}", e.getMessage());
    }
  }

  private void answer(ChannelHandlerContext ctx, Supplier<HttpReply> reply, boolean keepAlive) {
    connection.enter(HttpConnection.Phase.SENDING);
    ctx.writeAndFlush(response(reply.get(), keepAlive))
        .addListener((ChannelFuture sent) -> {
          if (sent.isSuccess() && keepAlive) {
            connection.enter(HttpConnection.Phase.IDLE);
            ctx.channel().config().setAutoRead(true);
          } else {
            ctx.close();
          }
        });
  }

  /**
   * Refuses a request that is malformed or too large, and ends the connection. What the client
   * still sends is read and dropped, because otherwise it might not see the answer.
   */
  static void refuse(ChannelHandlerContext ctx, String message) {
    HttpReply reply = JsonReply.refusal(400, "malformed", message).toHttp();
    ctx.channel().config().setAutoRead(true);
    ctx.writeAndFlush(response(reply, false))
        .addListener(sent -> ((SocketChannel) ctx.channel()).shutdownOutput());
  }

  private static FullHttpResponse response(HttpReply reply, boolean keepAlive) {
    byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(reply.status()),
            Unpooled.wrappedBuffer(body));
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, reply.contentType());
    response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, body.length);
    HttpUtil.setKeepAlive(response, keepAlive);
    return response;
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    LOG.debug("connection of a client ended: {}", cause.toString());
    ctx.close();
  }
}
