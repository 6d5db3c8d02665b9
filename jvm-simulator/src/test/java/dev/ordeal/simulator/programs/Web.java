package dev.ordeal.simulator.programs;

import com.sun.net.httpserver.HttpServer;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;

/** A web server that prints who asks, and its client: the arguments are a verb and a host. */
public final class Web {
  private Web() {}

  /** Serves or asks. */
  public static void main(String[] arguments) throws Exception {
    if (arguments[0].equals("serve")) {
      HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
      server.createContext(
          "/",
          exchange -> {
            System.out.println("asked by " + exchange.getRemoteAddress().getHostString());
            exchange.sendResponseHeaders(200, 1);
            exchange.getResponseBody().write(1);
            exchange.close();
          });
      server.start();
    } else {
      try (InputStream answer = URI.create("http://" + arguments[1] + "/").toURL().openStream()) {
        answer.readAllBytes();
      }
      Thread.sleep(60_000);
    }
  }
}
