package dev.ordeal.target.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What a client claims about operations that a server did not answer. */
class ZooKeeperClientTests {
  private static final Operation READ = new Operation("read", "k1", null);
  private static final Operation WRITE = new Operation("write", "k1", 7L);
  private static final Operation CAS = new Operation("cas", "k1", List.of(1L, 2L));

  private static final int PASSWORD_BYTES = 16;

  /** Accepts sessions, and hangs up when it receives the first request of each. */
  private static ServerSocket serverThatHangsUp() throws IOException {
    ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread thread = new Thread(() -> hangUp(server));
    thread.setDaemon(true);
    thread.start();
    return server;
  }

  private static void hangUp(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.readNBytes(in.readInt());
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(2 * Integer.BYTES + Long.BYTES + Integer.BYTES + PASSWORD_BYTES + 1);
        out.writeInt(0); // protocol version
        out.writeInt(4_000); // session time-out
        out.writeLong(1); // session
        out.writeInt(PASSWORD_BYTES);
        out.write(new byte[PASSWORD_BYTES]);
        out.writeBoolean(false); // read-only
        in.readNBytes(in.readInt());
      } catch (IOException e) {
        // The test is over.
      }
    }
  }

  private static Completion invoke(int port, ZooKeeperReads reads, Operation operation)
      throws Exception {
    try (Client client =
        new ZooKeeperClient(new HostPort("127.0.0.1", port), reads, ZooKeeperWrites.SINGLE)) {
      return client.invoke(operation).toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
  }

  @Test
  void an_operation_that_was_never_sent_has_failed() throws Exception {
    int unused;
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      unused = socket.getLocalPort();
    }
    for (Operation operation : List.of(READ, WRITE, CAS)) {
      Completion completion = invoke(unused, ZooKeeperReads.QUORUM, operation);

      assertThat(completion.type()).as(operation.f()).isEqualTo(EventType.FAIL);
      assertThat(completion.error()).endsWith("not sent: not connected");
    }
  }

  @Test
  void a_write_without_an_answer_is_indeterminate_but_a_read_has_failed() throws Exception {
    try (ServerSocket server = serverThatHangsUp()) {
      Completion write = invoke(server.getLocalPort(), ZooKeeperReads.LOCAL, WRITE);
      assertThat(write).isEqualTo(Completion.info(7L, "connection lost"));

      for (ZooKeeperReads reads : ZooKeeperReads.values()) {
        Completion read = invoke(server.getLocalPort(), reads, READ);
        assertThat(read).isEqualTo(Completion.fail(null, "connection lost"));
      }
      Completion cas = invoke(server.getLocalPort(), ZooKeeperReads.LOCAL, CAS);
      assertThat(cas)
          .isEqualTo(Completion.fail(CAS.value(), "the read before failed: connection lost"));
    }
  }

  @Test
  void an_unknown_function_and_a_malformed_cas_are_not_sent() throws Exception {
    assertThat(invoke(1, ZooKeeperReads.LOCAL, new Operation("pop", "k", null)).error())
        .isEqualTo("not sent: target zookeeper has no function pop");
    assertThat(invoke(1, ZooKeeperReads.LOCAL, new Operation("cas", "k", 3L)).error())
        .isEqualTo("not sent: a cas carries [expected, new], not 3");
  }
}
