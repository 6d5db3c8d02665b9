// needs org.glassfish.grizzly:grizzly-http-server:4.0.2
package servers;

import java.io.*;
import org.glassfish.grizzly.http.server.*;

public class Grizzly extends org.example.servers.Server {
  public static class Node extends HttpHandler {
    public void service(Request request, Response response) throws IOException {
      response.getWriter().write(Items.answer(new BufferedReader(request.getReader()).readLine()));
    }

    public static void main(String[] arguments) throws Exception {
      HttpServer server = HttpServer.createSimpleServer(null, PORT);
      server.getServerConfiguration().addHttpHandler(new Node(), "/");
      server.start();
      Thread.currentThread().join();
    }
  }
}
