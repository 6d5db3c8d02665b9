package dev.ordeal.runner.http;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JsonHttp;
import dev.ordeal.harness.target.JsonRegisterClient;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Registers in the memory of the JDK's HTTP server, asked by {@link JsonHttp}. */
public class HttpTarget implements Target {
  private static final int PORT = 8080;

  @Override
  public String name() {
    return "http";
  }

  @Override
  public String description() {
    return "registers behind HTTP";
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port("client", PORT, Port.Role.CLIENT));
  }

  @Override
  public Launch launch(NodeView view) {
    return Launch.of("java", "-cp", System.getProperty("java.class.path"), getClass().getName());
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> new JsonHttp(view.address("client")).post("/", List.of("x")).isNull());
  }

  @Override
  public Client client(int process, ClientView view) {
    return new JsonRegisterClient<JsonHttp>() {
      @Override
      protected JsonHttp connect() {
        return new JsonHttp(view.address("client"));
      }

      @Override
      protected String read(JsonHttp http, String key) throws Exception {
        return http.get("/" + key).stringValue(null);
      }

      @Override
      protected void write(JsonHttp http, String key, String text) throws Exception {
        http.post("/" + key, Arrays.asList(text));
      }

      @Override
      protected boolean compareAndSet(JsonHttp http, String key, String expected, String text)
          throws Exception {
        return Objects.equals(
            expected, http.post("/" + key, Arrays.asList(text, expected)).stringValue(null));
      }
    };
  }

  /** Answers with the former value. A body holds the new one, and maybe the expected one. */
  public static void main(String[] arguments) throws IOException {
    JsonMapper json = new JsonMapper();
    Map<String, String> values = new HashMap<>();
    HttpServer server = HttpServer.create(new InetSocketAddress(PORT), 0);
    server.createContext(
        "/",
        exchange -> {
          String key = exchange.getRequestURI().getPath().substring(1);
          JsonNode body = json.readTree(exchange.getRequestBody());
          String former = values.get(key);
          boolean matches =
              body.size() == 2 && Objects.equals(former, body.get(1).stringValue(null));
          if (!key.isEmpty() && (body.size() == 1 || matches)) {
            values.put(key, body.get(0).stringValue(null));
          }
          byte[] answer = json.writeValueAsBytes(former);
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    server.start();
  }
}
