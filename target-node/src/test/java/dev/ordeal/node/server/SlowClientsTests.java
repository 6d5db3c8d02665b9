package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.policy.Policies;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that send half a request, or ask for large values and read nothing. */
@Timeout(120)
class SlowClientsTests {

  private static final String LARGE = "\"" + "x".repeat(250_000) + "\"";

  /** Too many for a node that keeps a thread or a whole answer in memory for each. */
  private static final int CLIENTS = 300;

  @TempDir private Path directory;
  private final InetSocketAddress address = Loopback.address(3, 7311);
  private final ApiClient client = new ApiClient(Loopback.host(3), 7311);
  private final List<Socket> slow = new ArrayList<>();
  private NodeServer node;

  @BeforeEach
  void start() throws StartException {
    node = NodeServer.start(SingleNode.config(directory, 3, 7311), Policies.CORRECT);
    Await.until("the node leads its groups", client::ready);
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket each : slow) {
      each.close();
    }
    node.close();
  }

  @Test
  void half_sent_requests_do_not_keep_others_waiting() throws Exception {
    for (int i = 0; i < CLIENTS; i++) {
      String half =
          i % 2 == 0 ? "GET /health HT" : "PUT /v1/kv/k HTTP/1.1\r\nContent-Length: 5\r\n\r\n1";
      connect(half);
    }

    assertAnsweredWhileTheyWait();
    assertThat(client.get("/v1/kv/k").status()).as("half a value is none").isEqualTo(404);
  }

  @Test
  @Tag("store")
  void clients_that_do_not_read_their_answers_do_not_keep_others_waiting() throws Exception {
    assertThat(client.put("large", LARGE).status()).isEqualTo(200);
    for (int i = 0; i < CLIENTS; i++) {
      connect("GET /v1/kv/large HTTP/1.1\r\nHost: a\r\n\r\n".repeat(60));
    }

    assertAnsweredWhileTheyWait();
    assertThat(client.get("/v1/kv/large").status()).isEqualTo(200);
  }

  /**
   * A node that waits for each slow client needs five seconds for each, and so more than 20 minutes
   * for all. The limit is far below that, but enough for a busy machine.
   */
  private void assertAnsweredWhileTheyWait() throws Exception {
    for (String path : List.of("/health", "/status", "/metrics")) {
      CompletableFuture<Integer> status =
          CompletableFuture.supplyAsync(() -> status(path), Thread::startVirtualThread);
      assertThat(status.get(60, TimeUnit.SECONDS)).isEqualTo(200);
    }
  }

  /** If both ports shared the limit, the oldest connection would be closed first. */
  @Test
  @Tag("store")
  void the_admin_port_answers_on_an_old_connection_while_clients_flood_the_other_port()
      throws Exception {
    try (Socket admin = new Socket(address.getAddress(), address.getPort() + 2)) {
      for (int i = 0; i < HttpConnections.CONNECTIONS_MAX + 400; i++) {
        connect("GET /status HTTP/1.1\r\nHost: a\r\n\r\n".repeat(5));
      }

      String request = "GET /health HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
      admin.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      assertThat(new String(admin.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
          .startsWith("HTTP/1.1 200 OK")
          .contains("\"ready\":true");
    }
  }

  private int status(String path) {
    try {
      return client.get(path).status();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void connect(String bytes) throws IOException {
    Socket socket = new Socket();
    slow.add(socket);
    socket.setReceiveBufferSize(4096);
    socket.connect(address);
    socket.getOutputStream().write(bytes.getBytes(StandardCharsets.US_ASCII));
  }
}
