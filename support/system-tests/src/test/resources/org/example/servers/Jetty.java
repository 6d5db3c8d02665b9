// needs org.eclipse.jetty:jetty-server:12.0.27
package servers;

import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.*;
import org.eclipse.jetty.util.Callback;

public class Jetty extends org.example.servers.Server {
  public static class Node extends Handler.Abstract {
    public boolean handle(Request request, Response response, Callback done) throws Exception {
      Content.Sink.write(response, true, Items.answer(Content.Source.asString(request)), done);
      return true;
    }

    public static void main(String[] arguments) throws Exception {
      Server server = new Server(PORT);
      server.setHandler(new Node());
      server.start();
    }
  }
}
