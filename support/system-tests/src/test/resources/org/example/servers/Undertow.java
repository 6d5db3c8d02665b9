// needs io.undertow:undertow-core:2.3.19.Final
package servers;

import io.undertow.server.HttpHandler;

public class Undertow extends org.example.servers.Server {
  public static class Node {
    public static void main(String[] arguments) {
      HttpHandler items =
          call ->
              call.getRequestReceiver()
                  .receiveFullString((same, body) -> call.getResponseSender().send(Items.answer(body)));
      io.undertow.Undertow.builder().addHttpListener(PORT, "0.0.0.0", items).build().start();
    }
  }
}
