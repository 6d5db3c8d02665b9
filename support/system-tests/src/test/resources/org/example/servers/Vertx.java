// needs io.vertx:vertx-core:5.0.4
package servers;

public class Vertx extends org.example.servers.Server {
  public static class Node {
    public static void main(String[] arguments) {
      io.vertx.core.Vertx.vertx()
          .createHttpServer()
          .requestHandler(
              call -> call.body().onSuccess(body -> call.response().end(Items.answer("" + body))))
          .listen(PORT);
    }
  }
}
