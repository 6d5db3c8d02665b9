package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.storage.Disk;
import dev.ordeal.node.storage.FileDisk;
import dev.ordeal.node.storage.LogIdentity;
import dev.ordeal.node.storage.Wal;
import dev.ordeal.node.storage.WalRecovery;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster of three real processes, which are killed and restarted. */
@Tag("store")
@Timeout(180)
class NodeProcessTests {

  @TempDir private Path directory;

  private List<NodeProcess> cluster = List.of();

  @AfterEach
  void stop() {
    cluster.forEach(NodeProcess::close);
  }

  @ParameterizedTest
  @ValueSource(strings = {"durable", "writeback"})
  void acknowledged_writes_survive_the_death_of_every_node(String storage) throws Exception {
    // In writeback mode a killed process loses its unforced writes.
    cluster = NodeProcess.cluster(directory, 3, storage.equals("durable") ? 10 : 20, storage);
    startAll();
    for (int i = 0; i < 30; i++) {
      write(client(i % 3), "k" + i, "" + i);
    }
    for (int i = 0; i < 30; i++) {
      assertThat(value(client((i + 1) % 3), "k" + i)).isEqualTo(BigDecimal.valueOf(i));
    }

    BigDecimal incarnation = (BigDecimal) client(0).get("/health").field("incarnation");
    for (NodeProcess node : cluster) {
      node.kill();
    }
    startAll();

    for (int i = 0; i < 30; i++) {
      assertThat(value(client((i + 2) % 3), "k" + i)).isEqualTo(BigDecimal.valueOf(i));
    }
    assertThat((BigDecimal) client(0).get("/health").field("incarnation"))
        .isGreaterThan(incarnation);
  }

  @Test
  void a_cluster_survives_the_loss_of_a_leader_which_catches_up_later() throws Exception {
    cluster = NodeProcess.cluster(directory, 3, 30, "durable");
    startAll();
    write(client(0), "k", "1");
    String leader = ((Map<?, ?>) client(0).get("/status").field("leaders")).get("p0").toString();
    int killed = Integer.parseInt(leader.substring(1)) - 1;
    ApiClient other = client((killed + 1) % 3);

    cluster.get(killed).kill();
    write(other, "k", "2");
    Await.until(
        "and all partitions have a living leader",
        () -> !((Map<?, ?>) other.get("/status").field("leaders")).containsValue(leader));

    cluster.get(killed).start();
    Await.until("it is back", client(killed)::ready);
    assertThat(value(client(killed), "k")).isEqualTo(BigDecimal.valueOf(2));

    for (NodeProcess node : cluster) {
      assertThat(node.terminate()).as("SIGTERM").isEqualTo(143);
      assertThat(node.output()).contains("NodeServer stopped");
    }
  }

  @Test
  void a_node_rejoins_empty_although_its_clock_was_a_day_ahead_at_its_last_start()
      throws Exception {
    cluster = NodeProcess.cluster(directory, 3, 50, "durable");
    NodeProcess node = cluster.get(2);
    Path data = node.segment(1).getParent();
    LogIdentity identity = new LogIdentity("c1", "n3");
    try (Disk disk = FileDisk.open(data)) {
      long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
      Wal.begin(disk, identity, WalRecovery.recover(disk, identity).startedAt(tomorrow), 1024);
    }
    startAll();
    write(client(0), "k", "1");
    node.kill();
    Files.move(data, data.resolveSibling("lost"));
    String config = Files.readString(node.configFile());
    Files.writeString(node.configFile(), config.replaceFirst("\\{", "{\"rejoinEmpty\":true,"));

    node.start();

    Await.until("it votes again", node.client()::ready);
    cluster.get(0).kill();
    assertThat(value(node.client(), "k")).isEqualTo(BigDecimal.ONE);
    assertThat(node.terminate()).as("SIGTERM").isEqualTo(143);
    assertThat(node.output()).contains("starting again").contains("NodeServer stopped");
  }

  /** All values together need more than the heap. */
  @Tag("nightly")
  @Test
  void a_node_restarts_with_a_small_heap_after_200_000_writes() throws Exception {
    cluster = NodeProcess.cluster(directory, 1, 47, "writeback");
    NodeProcess node = cluster.get(0).start("-Xmx192m");
    Await.until("it serves", node.client()::ready);
    for (int i = 0; i < 2_000; i++) {
      String write = "{\"op\":\"write\",\"value\":\"%01000d\",\"key\":\"{a}".formatted(i);
      String steps =
          IntStream.range(0, 100)
              .mapToObj(key -> write + key + "\"}")
              .collect(Collectors.joining(",", "[", "]"));
      assertThat(node.client().send("POST", "/v1/transactions", steps).status()).isEqualTo(200);
    }

    node.terminate();
    node.start("-Xmx192m");

    Await.until("it is back", node.client()::ready);
    assertThat(value(node.client(), "%7Ba%7D7")).asString().endsWith("01999");
  }

  @Test
  void a_node_with_a_planted_bug_says_so_in_its_log_and_status() throws Exception {
    cluster = NodeProcess.cluster(directory, 1, 45, "durable");
    NodeProcess node = cluster.get(0);
    String config = Files.readString(node.configFile());
    Files.writeString(node.configFile(), config.replaceFirst("\\{", "{\"plant\":\"M05\","));

    node.start();
    Await.until("it serves", node.client()::ready);

    assertThat(node.client().get("/status").field("plant")).isEqualTo("M05");
    assertThat(node.output()).contains("BROKEN ON PURPOSE: planted bug M05");
  }

  @Test
  void each_startup_error_has_an_exit_code_and_one_line() throws Exception {
    cluster = NodeProcess.cluster(directory, 1, 40, "durable");
    NodeProcess node = cluster.get(0).start();
    Await.until("it serves", node.client()::ready);
    NodeProcess second = NodeProcess.cluster(directory.resolve("again"), 1, 40, "durable").get(0);
    assertThat(second.start().exitCode()).isEqualTo(1);
    assertThat(second.output())
        .matches("target-node: cannot listen on \\S+ \\(client\\): Address already in use\n");

    String config = Files.readString(node.configFile());

    node.kill();
    byte[] log = Files.readAllBytes(node.segment(1));
    log[700] ^= 4;
    Files.write(node.segment(1), log);
    assertThat(node.start().exitCode()).isEqualTo(3);
    assertThat(node.output())
        .contains("target-node: log refused: wal-0000000001.log at offset 512: ");

    Files.writeString(second.configFile(), "{\"cluster\":7}");
    assertThat(second.start().exitCode()).isEqualTo(254);
    assertThat(second.output()).endsWith("node.json: cluster: expected a text, found 7\n");

    Files.writeString(node.configFile(), config.replaceFirst("\\{", "{\"plant\":\"M99\","));
    assertThat(node.start().exitCode()).isEqualTo(254);
    assertThat(node.output())
        .containsPattern(
            "target-node: \\S+node.json: plant: unknown planted bug 'M99'; available: F01, ");
  }

  private void startAll() throws IOException {
    for (NodeProcess node : cluster) {
      node.start();
    }
    for (NodeProcess node : cluster) {
      Await.until("every group knows a leader", node.client()::ready);
    }
  }

  private ApiClient client(int node) {
    return cluster.get(node).client();
  }

  /** Repeats a write until it is acknowledged, because a busy machine may cause elections. */
  private static void write(ApiClient client, String key, String value) {
    Await.until("a write is acknowledged", () -> client.put(key, value).status() == 200);
  }

  /** Repeats a read until it is answered; returns null if the key is absent. */
  private static Object value(ApiClient client, String key) {
    AtomicReference<ApiClient.Reply> reply = new AtomicReference<>();
    Await.until(
        "a read is answered",
        () -> {
          reply.set(client.get("/v1/kv/" + key));
          return "ok".equals(reply.get().field("outcome"));
        });
    return reply.get().field("value");
  }
}
