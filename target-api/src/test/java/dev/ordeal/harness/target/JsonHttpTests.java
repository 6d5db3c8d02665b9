package dev.ordeal.harness.target;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operation counts as failed only if no request of it can have reached a server. */
class JsonHttpTests {
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private HostPort address;

  @BeforeEach
  void serve() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    address = new HostPort("127.0.0.1", server.getAddress().getPort());
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath().substring(1);
    exchange.getRequestBody().readAllBytes();
    requests.add(path);
    byte[] body = "{\"a\":\"é\"}".getBytes(UTF_8);
    switch (path) {
      case "drop" -> exchange.close();
      case "204" -> exchange.sendResponseHeaders(204, -1);
      case "stall" -> {
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().flush();
      }
      default -> {
        boolean chunks = path.equals("chunks");
        exchange.sendResponseHeaders(
            chunks ? 200 : Integer.parseInt(path), chunks ? 0 : body.length);
        for (byte each : body) {
          exchange.getResponseBody().write(each);
          exchange.getResponseBody().flush();
        }
        exchange.close();
      }
    }
  }

  private interface Requests {
    Object send(JsonHttp http) throws Exception;
  }

  /** A client whose operations carry the number of the requests to send. */
  private BlockingClient<JsonHttp> client(Requests... operations) {
    return new BlockingClient<>() {
      @Override
      protected JsonHttp connect() {
        return new JsonHttp(address);
      }

      @Override
      protected Object execute(JsonHttp http, Operation operation) throws Exception {
        operations[((Number) operation.value()).intValue()].send(http);
        return operation.value();
      }
    };
  }

  private static EventType write(BlockingClient<JsonHttp> client, long number) {
    return client.invoke(new Operation("write", "k", number)).toCompletableFuture().join().type();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_operation_may_have_happened_once_a_request_of_it_was_sent(boolean get) {
    Requests twice =
        http -> {
          ask(http, get, "/200");
          server.stop(0);
          return ask(new JsonHttp(address), get, "/200");
        };
    try (BlockingClient<JsonHttp> client = client(twice)) {
      assertThat(write(client, 0)).isEqualTo(EventType.INFO);
    }
  }

  @Test
  void an_operation_has_failed_if_only_earlier_ones_were_sent() {
    try (BlockingClient<JsonHttp> client =
        client(http -> http.get("/200"), http -> http.post("/200", 1))) {
      assertThat(write(client, 0)).isEqualTo(EventType.OK);
      server.stop(0);

      assertThat(write(client, 1)).isEqualTo(EventType.FAIL);
      assertThat(write(client, 0)).isEqualTo(EventType.FAIL);
    }
  }

  @Test
  void outside_an_operation_only_the_first_request_can_be_refused() throws Exception {
    JsonHttp used = new JsonHttp(address);
    used.get("/200");
    server.stop(0);

    assertThatThrownBy(() -> used.get("/200")).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> new JsonHttp(address).get("/200"))
        .isInstanceOf(RefusedException.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_request_without_an_answer_is_not_sent_again(boolean get) {
    try (BlockingClient<JsonHttp> client = client(http -> ask(http, get, "/drop"))) {
      assertThat(write(client, 0)).isEqualTo(EventType.INFO);
    }
    assertThat(requests).containsExactly("drop");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void only_a_status_that_says_done_is_a_success(boolean get) throws Exception {
    JsonHttp http = new JsonHttp(address);

    for (String path : List.of("/200", "/201", "/chunks")) {
      assertThat(ask(http, get, path)).isEqualTo("{\"a\":\"é\"}");
    }
    assertThat(ask(http, get, "/204")).isEmpty();
    for (String status : List.of("202", "409", "503")) {
      assertThatThrownBy(() -> ask(http, get, "/" + status))
          .isInstanceOf(IOException.class)
          .hasMessage("HTTP status " + status + ": {\"a\":\"é\"}");
    }
  }

  @Test
  void an_answer_that_stalls_after_its_headers_is_given_up() {
    try (BlockingClient<JsonHttp> gets = client(http -> http.get("/stall"));
        BlockingClient<JsonHttp> posts = client(http -> http.post("/stall", 1))) {
      CompletableFuture<EventType> got =
          CompletableFuture.supplyAsync(() -> write(gets, 0), Thread::startVirtualThread);

      assertThat(write(posts, 0)).isEqualTo(EventType.INFO);
      assertThat(got.join()).isEqualTo(EventType.INFO);
    }
  }

  private static String ask(JsonHttp http, boolean get, String path) throws Exception {
    return (get ? http.get(path) : http.post(path, 1)).toString();
  }

  @Test
  void an_error_with_trailers_is_quoted() throws Exception {
    try (ServerSocket etcd = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        JsonHttp http = new JsonHttp(new HostPort("127.0.0.1", etcd.getLocalPort()))) {
      FutureTask<Object> request = new FutureTask<>(() -> http.post("/", Map.of()));
      new Thread(request).start();
      try (java.net.Socket client = etcd.accept()) {
        client
            .getOutputStream()
            .write(
                "HTTP/1.1 503 No\r\nTransfer-Encoding: chunked\r\n\r\n9\r\nno leader\r\n0\r\nGrpc-Trailer-Content-Type: application/grpc\r\n\r\n"
                    .getBytes(UTF_8));
        assertThatThrownBy(request::get).hasMessageContaining("503: no leader");
      }
    }
  }
}
