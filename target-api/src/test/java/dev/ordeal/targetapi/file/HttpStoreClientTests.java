package dev.ordeal.targetapi.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.targetapi.request.SingleRequest.Answer;
import dev.ordeal.targetapi.yaml.Yaml;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** The client over HTTP, against a server that answers as it is told. */
class HttpStoreClientTests {
  private static final String API =
      """
      fail: {status: 503, contains: not accepted}
      read: {request: 'GET /${key}', absent: 404, value: /v, version: ETag}
      write: {request: 'PUT /${key}?v=${value}', json: {k: 'my/${key}', v: '${value}'}}
      cas:
        request: PUT /${key}?version=${version}
        mismatch: {status: 200, json: {/done: false}}
      create: {request: 'POST /', form: {v: '${value}'}}
      """;

  private record Request(String path, String query, String body) {}

  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private Client client;

  /** The status of each answer; 0 closes the connection without an answer. */
  private volatile int status = 200;

  private volatile String body = "{}";

  /** The bodies of the next answers; once they are used up, {@link #body} is sent. */
  private final List<String> bodies = new CopyOnWriteArrayList<>();

  @BeforeEach
  void start() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    server = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.add(
              new Request(
                  exchange.getRequestURI().getRawPath(),
                  exchange.getRequestURI().getRawQuery(),
                  new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
          if (status != 0) {
            exchange.getResponseHeaders().add("ETag", "Ab");
            exchange.sendResponseHeaders(status, 0);
            String next = bodies.isEmpty() ? body : bodies.remove(0);
            exchange.getResponseBody().write(next.getBytes(UTF_8));
          }
          exchange.close();
        });
    server.start();
    HostPort address = new HostPort(loopback.getHostAddress(), server.getAddress().getPort());
    client =
        new HttpStoreClient(
            HttpApi.read(Yaml.parse("t.yml", API), List.of()), false, address, Map::of);
  }

  @AfterEach
  void stop() {
    client.close();
    server.stop(0);
  }

  private Completion invoke(String f, String key, Object value) {
    return client.invoke(new Operation(f, key, value)).toCompletableFuture().join();
  }

  @Test
  void any_key_and_value_arrive_as_they_are() throws IOException {
    JsonMapper json = JsonMapper.builder().build();
    List<String> parts =
        List.of("a", " ", "\r\n", "&", "=", "+", "%", "/", "?", "#", "\"", "\\", "ü", "${key}");
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 30; round++) {
      String text = String.join("", random.ints(6, 0, parts.size()).mapToObj(parts::get).toList());
      String stored = json.writeValueAsString(text);
      requests.clear();

      invoke("write", text, text);
      invoke("cas", text, Arrays.asList(null, text));

      Request write = requests.get(0);
      assertThat(write.path().substring(1) + write.query().substring(2)).matches("[\\w%]+");
      assertThat(URLDecoder.decode(write.path(), UTF_8)).isEqualTo("/" + text);
      assertThat(URLDecoder.decode(write.query(), UTF_8)).isEqualTo("v=" + stored);
      assertThat(json.readTree(write.body()).path("k").stringValue(null)).isEqualTo("my/" + text);
      assertThat(json.readTree(write.body()).path("v").stringValue(null)).isEqualTo(stored);
      assertThat(requests.get(1).body()).matches("v=[\\w%]+");
      assertThat(URLDecoder.decode(requests.get(1).body(), UTF_8)).isEqualTo("v=" + stored);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "200, '', OK",
    "202, '', INFO",
    "307, '', INFO",
    "400, '', INFO",
    "503, busy, INFO",
    "503, it was not accepted, FAIL",
    "0, '', INFO"
  })
  void a_write_fails_only_if_the_file_says_so(int answer, String text, EventType outcome) {
    status = answer;
    body = text;

    assertThat(invoke("write", "k", 1).type()).isEqualTo(outcome);
    assertThat(requests).hasSize(1);
  }

  @Test
  void a_write_that_cannot_be_sent_fails() {
    server.stop(0);

    assertThat(invoke("write", "k", 1).type()).isEqualTo(EventType.FAIL);
  }

  @Test
  void an_answer_without_the_value_is_no_empty_register() {
    assertThat(invoke("read", "k", null).type()).isEqualTo(EventType.FAIL);
    status = 404;
    assertThat(invoke("read", "k", null)).isEqualTo(Completion.ok(null));
  }

  @Test
  void a_cas_by_version_compares_the_value_first() {
    body = "{\"v\": 1}";
    assertThat(invoke("cas", "k", List.of(2, 3)).error()).isEqualTo("cas-mismatch");
    assertThat(requests).hasSize(1);

    assertThat(invoke("cas", "k", List.of(1, 3)).type()).isEqualTo(EventType.OK);
    assertThat(requests.get(2).query()).isEqualTo("version=Ab");
  }

  @ParameterizedTest
  @CsvSource({"1, refused:", "2, cas-mismatch"})
  void another_version_is_a_mismatch_only_with_another_value(int written, String error) {
    bodies.addAll(List.of("{\"v\": 1}", "{\"done\": false}", "{\"v\": " + written + "}"));

    Completion cas = invoke("cas", "k", List.of(1, 3));

    assertThat(cas.type()).isEqualTo(EventType.FAIL);
    assertThat(cas.error()).startsWith(error);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ok: 200                                             | an error | FAIL
          ok: 200                                             | done     | OK
          ok: 200, mismatch: {status: 200, contains: other}   | other    | MISMATCH
          mismatch: 200, ok: {status: 200, contains: done}    | done     | OK
          mismatch: {status: 200, contains: other error}      | other error | MISMATCH
          ok: {status: 200, contains: done}                   | done error  | UNKNOWN
          """)
  void a_rule_about_the_body_comes_before_a_plain_status(
      String rules, String text, HttpAnswers.Meaning meaning) {
    HttpAnswers answers =
        HttpAnswers.read(
            Yaml.parse("t.yml", "{" + rules + "}"),
            Optional.of(Yaml.parse("t.yml", "[503, {status: 200, contains: error}]")));

    assertThat(answers.of(new Answer(200, Map.of(), text))).isEqualTo(meaning);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_body_without_a_length_counts_only_if_the_server_outlives_it(boolean lives)
      throws IOException {
    try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Client writer =
            new HttpStoreClient(
                HttpApi.read(Yaml.parse("t.yml", API), List.of()),
                false,
                new HostPort(plain.getInetAddress().getHostAddress(), plain.getLocalPort()),
                Map::of)) {
      plain.setSoTimeout(60_000);
      CompletionStage<Completion> write = writer.invoke(new Operation("write", "k", 1));
      answer(plain, "HTTP/1.0 200 OK\r\n\r\n{");
      answer(plain, lives ? "HTTP/1.0 501 Unsupported method\r\n\r\n" : "");

      assertThat(write.toCompletableFuture().join().type())
          .isEqualTo(lives ? EventType.OK : EventType.INFO);
    }
  }

  private static void answer(ServerSocket server, String text) throws IOException {
    try (Socket socket = server.accept()) {
      socket.getOutputStream().write(text.getBytes(UTF_8));
      socket.shutdownOutput();
      socket.getInputStream().transferTo(OutputStream.nullOutputStream());
    }
  }
}
