// needs io.projectreactor.netty:reactor-netty-http:1.2.10
package servers;

import reactor.netty.http.server.HttpServer;

public class ReactorNetty extends org.example.servers.Server {
  public static class Node {
    public static void main(String[] arguments) {
      HttpServer.create()
          .port(PORT)
          .handle((in, out) -> out.sendString(in.receive().aggregate().asString().map(Items::answer)))
          .bindNow()
          .onDispose()
          .block();
    }
  }
}
