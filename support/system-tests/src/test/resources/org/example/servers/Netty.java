// needs io.netty:netty-codec-http:4.2.6.Final
package servers;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.*;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.*;
import io.netty.util.CharsetUtil;

public class Netty extends org.example.servers.Server {
  public static class Node extends SimpleChannelInboundHandler<FullHttpRequest> {
    protected void channelRead0(ChannelHandlerContext link, FullHttpRequest request) {
      byte[] body = Items.answer(request.content().toString(CharsetUtil.UTF_8)).getBytes();
      var response =
          new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK, Unpooled.wrappedBuffer(body));
      HttpUtil.setContentLength(response, body.length);
      link.writeAndFlush(response);
    }

    public static void main(String[] arguments) {
      new ServerBootstrap()
          .group(new MultiThreadIoEventLoopGroup(NioIoHandler.newFactory()))
          .channel(NioServerSocketChannel.class)
          .childHandler(new ChannelInitializer<>() {
            protected void initChannel(Channel channel) {
              channel.pipeline().addLast(new HttpServerCodec(), new HttpObjectAggregator(1024), new Node());
            }
          })
          .bind(PORT);
    }
  }
}
