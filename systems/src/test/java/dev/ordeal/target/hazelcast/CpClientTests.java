package dev.ordeal.target.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a client does and claims, with a single member that runs in this process. */
@Tag("systems")
class CpClientTests {
  private static final Operation READ = new Operation("read", "k", null);

  private static HazelcastInstance member;

  @BeforeAll
  static void start() {
    Config config = new Config();
    config.setClusterName(MemberConfig.CLUSTER);
    config.setProperty("hazelcast.logging.type", "none");
    config.setProperty("hazelcast.phone.home.enabled", "false");
    config.setProperty("hazelcast.local.localAddress", "127.0.0.1");
    config.setProperty("hazelcast.socket.bind.any", "false");
    config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
    config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
    member = Hazelcast.newHazelcastInstance(config);
  }

  @AfterAll
  static void stop() {
    member.shutdown();
  }

  private static CpClient client(int port) {
    return new CpClient(new HostPort("127.0.0.1", port), MemberConfig.CLUSTER);
  }

  private static int port() {
    return member.getCluster().getLocalMember().getAddress().getPort();
  }

  private static Completion invoke(Client client, Operation operation) throws Exception {
    return client.invoke(operation).toCompletableFuture().get(1, TimeUnit.MINUTES);
  }

  @Test
  void a_register_holds_null_until_it_is_written() throws Exception {
    try (Client client = client(port())) {
      assertThat(invoke(client, READ)).isEqualTo(Completion.ok(null));

      Operation first = new Operation("cas", "k", Arrays.asList(null, List.of(1L, 2L)));
      assertThat(invoke(client, first).type()).isEqualTo(EventType.OK);
      assertThat(invoke(client, READ)).isEqualTo(Completion.ok(List.of(1L, 2L)));

      assertThat(invoke(client, first)).isEqualTo(Completion.fail(first.value(), "cas-mismatch"));

      assertThat(invoke(client, new Operation("write", "k", 7L))).isEqualTo(Completion.ok(7L));
      assertThat(invoke(client, READ)).isEqualTo(Completion.ok(7L));
    }
  }

  @Test
  void a_joined_member_needs_only_its_port_for_clients() throws Exception {
    Target joined = new HazelcastTarget().joining();
    ClientView view =
        new ClientView(
            "n1", "register", Map.of("n1", Map.of("client", new HostPort("127.0.0.1", port()))));

    assertThat(joined.ports()).hasSize(1);
    assertThat(joined.ready(view).toCompletableFuture().join()).isTrue();
    try (Client client = joined.client(0, view)) {
      assertThat(invoke(client, new Operation("write", "joined", 1L))).isEqualTo(Completion.ok(1L));
    }
  }

  @Test
  void an_operation_that_was_never_sent_has_failed() throws Exception {
    int unused;
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      unused = socket.getLocalPort();
    }
    try (Client client = client(unused)) {
      Completion write = invoke(client, new Operation("write", "k", 7L));

      assertThat(write.type()).isEqualTo(EventType.FAIL);
      assertThat(write.error()).startsWith("not sent: ");
    }
  }

  @Test
  void a_write_without_an_answer_is_indeterminate_but_a_read_has_failed() throws Exception {
    try (BreakableLink link = new BreakableLink(port());
        Client client = client(link.port())) {
      Operation write = new Operation("write", "lost", 7L);
      Operation read = new Operation("read", "lost", null);
      invoke(client, read);

      link.breakAtNextRequest();
      assertThat(invoke(client, write).type()).isEqualTo(EventType.INFO);
      assertThat(invoke(client, read).type()).isEqualTo(EventType.OK);

      link.breakAtNextRequest();
      assertThat(invoke(client, read).type()).isEqualTo(EventType.FAIL);
    }
  }
}
