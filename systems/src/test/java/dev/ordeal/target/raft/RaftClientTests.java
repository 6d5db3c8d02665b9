package dev.ordeal.target.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What a client claims about an operation, depending on the answer of its node. */
class RaftClientTests {
  private static final Operation READ = new Operation("read", "k1", null);
  private static final Operation WRITE = new Operation("write", "k1", 7L);
  private static final Operation CAS = new Operation("cas", "k1", List.of(1L, 2L));

  /** Gives the same answer to each first request of a connection; hangs up if it is empty. */
  @SuppressWarnings("FutureReturnValueIgnored") // The server ends with the test.
  private static ServerSocket nodeThatAnswers(String answer) throws IOException {
    ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    CompletableFuture.runAsync(
        () -> {
          while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
              new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
              socket.getOutputStream().write(answer.getBytes(UTF_8));
            } catch (IOException e) {
              // The test is over.
            }
          }
        },
        Thread::startVirtualThread);
    return server;
  }

  private static Completion invoke(int port, Operation operation) throws Exception {
    try (Client client = new RaftClient(_ -> null, new HostPort("127.0.0.1", port), "read")) {
      return client.invoke(operation).toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
  }

  private static Completion answered(String answer, Operation operation) throws Exception {
    try (ServerSocket node = nodeThatAnswers(answer)) {
      return invoke(node.getLocalPort(), operation);
    }
  }

  @Test
  void an_operation_that_was_never_sent_has_failed() throws Exception {
    int unused;
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      unused = socket.getLocalPort();
    }
    for (Operation operation : List.of(READ, WRITE, CAS)) {
      Completion completion = invoke(unused, operation);

      assertThat(completion.type()).as(operation.f()).isEqualTo(EventType.FAIL);
      assertThat(completion.error()).startsWith("not sent: ");
    }
  }

  @Test
  void a_write_without_a_result_is_indeterminate_but_a_read_has_failed() throws Exception {
    for (String answer : List.of("", "info the leader is gone\n")) {
      assertThat(answered(answer, WRITE).type()).isEqualTo(EventType.INFO);
      assertThat(answered(answer, CAS).type()).isEqualTo(EventType.INFO);
      assertThat(answered(answer, READ).type()).isEqualTo(EventType.FAIL);
    }
  }

  @Test
  void an_answer_that_was_cut_short_is_no_answer() throws Exception {
    assertThat(answered("ok 12", READ).type()).isEqualTo(EventType.FAIL);
    assertThat(answered("no 5", CAS).type()).isEqualTo(EventType.INFO);
  }

  @Test
  void a_refused_write_has_failed() throws Exception {
    assertThat(answered("fail no leader\n", WRITE)).isEqualTo(Completion.fail(7L, "no leader"));
    assertThat(answered("no 5\n", CAS)).isEqualTo(Completion.fail(CAS.value(), "cas-mismatch"));
  }

  @Test
  void a_client_follows_to_the_leader() throws Exception {
    try (ServerSocket follower = nodeThatAnswers("moved n2\n");
        ServerSocket leader = nodeThatAnswers("ok 5\n");
        Client client =
            new RaftClient(
                name -> new HostPort("127.0.0.1", name.equals("n2") ? leader.getLocalPort() : 1),
                new HostPort("127.0.0.1", follower.getLocalPort()),
                "read")) {
      assertThat(client.invoke(READ).toCompletableFuture().get(1, TimeUnit.MINUTES))
          .isEqualTo(Completion.ok(5L));
    }
  }

  @Test
  void a_read_returns_the_value_in_the_answer() throws Exception {
    assertThat(answered("ok %5B1%2C2%5D\n", READ)).isEqualTo(Completion.ok(List.of(1L, 2L)));
    assertThat(answered("ok null\n", READ)).isEqualTo(Completion.ok(null));
  }
}
