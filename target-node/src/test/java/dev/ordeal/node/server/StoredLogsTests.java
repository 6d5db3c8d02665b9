package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Whole nodes start on the data directories and configurations of the releases. */
@Timeout(120)
class StoredLogsTests {

  private static final String STOCK = "/v1/kv/%7Bshop%7Dstock";

  @TempDir private Path directory;

  @Test
  void a_cluster_of_version_1_keeps_its_keys_and_replies_and_can_replace_a_disk() throws Exception {
    try (StoredCluster cluster = new StoredCluster(1, directory).start()) {
      ApiClient client = cluster.client(1);
      assertCommonContent(client, 2);
      assertThat(((Map<?, ?>) client.get("/status").field("ring")).get("tags")).isEqualTo(false);

      // The client "#1" wrote 1 as its request 7, and then another one wrote 2.
      assertThat(put(client, "named", "1", "Ordeal-Client", "#1").field("slot")).hasToString("5");
      assertThat(value(client, "/v1/kv/named")).isEqualTo("2");
      put(client, "named", "3", "Ordeal-Session", "1");
      assertThat(value(client, "/v1/kv/named")).as("a session is another client").isEqualTo("3");

      cluster.stop(3);
      for (Path file : StoredCluster.files(cluster.data(3))) {
        Files.delete(file);
      }
      cluster.start(3, "\"rejoinEmpty\":true");
      awaitReason(cluster.client(3), "tags: expected false, because the cluster began");
      cluster.stop(3);
      cluster.start(3, "\"tags\":false");
      awaitReason(cluster.client(3), "the data of this node was lost");
      cluster.stop(3);
      cluster.start(3, "\"tags\":false", "\"rejoinEmpty\":true");
      Await.until("n3 votes again", cluster.client(3)::ready);
      cluster.stop(3);
      cluster.start(3);
      assertThat(value(cluster.client(3), STOCK)).as("the new disk has no tags").isEqualTo("41");
    }
  }

  @Test
  void a_cluster_of_version_1_is_without_tags_after_all_its_disks_were_replaced() throws Exception {
    try (StoredCluster cluster = new StoredCluster(1, directory).start()) {
      for (int node = 1; node <= 3; node++) {
        cluster.stop(node);
        for (Path file : StoredCluster.files(cluster.data(node))) {
          Files.delete(file);
        }
        cluster.start(node, "\"rejoinEmpty\":true");
        awaitReason(cluster.client(node), "tags: expected false");
        cluster.stop(node);
        cluster.start(node, "\"tags\":false", "\"rejoinEmpty\":true");
        Await.until("n" + node + " votes again", cluster.client(node)::ready);
      }

      assertThat(value(cluster.client(3), STOCK)).isEqualTo("41");
    }
  }

  @Test
  void a_node_of_version_1_keeps_the_founders_of_its_first_start() throws Exception {
    try (StoredCluster cluster = new StoredCluster(1, directory).start()) {
      answered(cluster.client(1), "PUT", "/v1/kv/colour", "5");
      cluster.stop(1);

      assertThatThrownBy(() -> cluster.start(1, "\"founders\":[\"n1\",\"n2\"]"))
          .hasMessageContaining("founders: expected [n1, n2, n3]");
    }
  }

  @Test
  void a_node_of_version_2_keeps_its_snapshot_and_later_writes() throws Exception {
    try (StoredCluster cluster = new StoredCluster(2, directory).start()) {
      assertCommonContent(cluster.client(1), 4);
    }
  }

  @Test
  void a_node_of_version_4_keeps_sessions_versions_and_keys_without_consensus() throws Exception {
    try (StoredCluster cluster = new StoredCluster(4, directory).start()) {
      ApiClient client = cluster.client(1);
      assertThat(answered(client, "GET", "/v1/kv/colour", "").field("version")).hasToString("3");
      assertCommonContent(client, 4);
      assertThat(value(client, "/v1/kv/%7Bshop%7Dorders")).isEqualTo("[pen]");
      assertThat(value(client, "/v1/kv/%7Bshop%7Dsold")).isEqualTo("1");
      assertThat(value(client, "/v1/eventual/mood")).isEqualTo("calm");

      ApiClient.Reply repeated =
          answered(
              client,
              "POST",
              "/v1/kv/count/add",
              "5",
              "Ordeal-Session",
              "7",
              "Ordeal-Request",
              "1");
      assertThat(repeated.body()).isEqualTo("{\"outcome\":\"ok\",\"value\":5,\"slot\":8}");
      assertThat(value(client, "/v1/kv/count")).isEqualTo("5");
    }
  }

  @Test
  void a_node_with_peers_warns_of_a_missing_secret_and_of_ignored_tags() throws Exception {
    Logger logger = (Logger) LoggerFactory.getLogger(NodeServer.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    try (StoredCluster cluster = new StoredCluster(1, directory)) {
      cluster.start(1, "\"tags\":false", "\"secret\":\"sixteen letters!\"");
      assertThat(log.list).noneMatch(each -> each.getLevel().equals(Level.WARN));

      cluster.start(2);
      assertThat(log.list)
          .filteredOn(each -> each.getLevel().equals(Level.WARN))
          .extracting(ILoggingEvent::getFormattedMessage)
          .satisfiesExactly(
              line -> assertThat(line).startsWith("NO SECRET: any program that reaches"),
              line -> assertThat(line).contains("\"tags\": false"));
      Await.until(
          "the node with a secret refuses the one without",
          () -> cluster.client(2).get("/status").body().contains("wrong secret"));
    } finally {
      logger.detachAppender(log);
    }
  }

  @Test
  void a_log_of_a_later_version_is_refused_by_name_and_left_alone() throws Exception {
    try (StoredCluster cluster = new StoredCluster(4, directory)) {
      // The later program has written the last segment, and dropped the one that it follows.
      Path last = cluster.data(1).resolve("wal-0000000007.log");
      Files.write(last.resolveSibling("wal-0000000009.log"), withVersion(last, 5));
      Files.writeString(last.resolveSibling("snapshot.tmp"), "of the later program");
      Files.createFile(last.resolveSibling("lock"));
      Files.delete(last.resolveSibling("wal-0000000006.log"));
      Map<Path, String> before = contents(cluster.data(1));

      assertThatThrownBy(() -> cluster.start(1))
          .isInstanceOfSatisfying(StartException.class, e -> assertThat(e.logRefused()).isTrue())
          .hasMessage(
              "log refused: wal-0000000009.log at offset 0: the log has a version this program does"
                  + " not read (found version 5; readable versions: 1, 2, 4); nothing was changed;"
                  + " start it with the version of the program that wrote it");
      assertThat(contents(cluster.data(1))).isEqualTo(before);
    }
  }

  @Test
  void a_trace_of_a_later_version_is_refused_by_name_and_left_alone() throws Exception {
    try (StoredCluster cluster = new StoredCluster(1, directory)) {
      String later = "{\"process\":1,\"version\":2}";
      Files.writeString(cluster.trace(1), later);
      Map<Path, String> before = contents(cluster.data(1));

      assertThatThrownBy(() -> cluster.start(1))
          .hasMessage(
              "cannot continue the trace: %s, line 1: found trace version 2; readable versions: 1",
              cluster.trace(1));
      assertThat(Files.readString(cluster.trace(1))).isEqualTo(later);
      assertThat(contents(cluster.data(1))).isEqualTo(before);
    }
  }

  /** What all stored clusters hold; the client "ann" wrote 1 to "once" in the given slot. */
  private static void assertCommonContent(ApiClient client, int slot) {
    assertThat(value(client, "/v1/kv/colour")).isEqualTo("grün");
    assertThat(value(client, STOCK)).isEqualTo("41");
    assertThat(value(client, "/v1/kv/%7Bshop%7Dprice")).isEqualTo("{euros=2.5}");
    assertThat(value(client, "/v1/kv/last")).isEqualTo("true");
    assertThat(answered(client, "GET", "/v1/kv/gone", "").status()).isEqualTo(404);
    assertThat(put(client, "once", "1", "Ordeal-Client", "ann").field("slot"))
        .hasToString(Integer.toString(slot));
    assertThat(value(client, "/v1/kv/once")).as("a retry changes nothing").isEqualTo("2");
    answered(client, "PUT", "/v1/kv/colour", "5");
    assertThat(value(client, "/v1/kv/colour")).isEqualTo("5");
  }

  /** Writes as the request 7 of a client or session. */
  private static ApiClient.Reply put(
      ApiClient client, String key, String value, String header, String name) {
    return answered(client, "PUT", "/v1/kv/" + key, value, header, name, "Ordeal-Request", "7");
  }

  private static String value(ApiClient client, String path) {
    return String.valueOf(answered(client, "GET", path, "").field("value"));
  }

  /** Repeats a request until it is answered, because a busy machine may cause elections. */
  private static ApiClient.Reply answered(
      ApiClient client, String method, String path, String body, String... headers) {
    AtomicReference<ApiClient.Reply> reply = new AtomicReference<>();
    Await.until(
        method + " " + path + " is answered",
        () -> {
          reply.set(client.send(method, path, body, headers));
          return "ok".equals(reply.get().field("outcome"));
        });
    return reply.get();
  }

  private static void awaitReason(ApiClient client, String reason) throws Exception {
    try {
      Await.until(
          "the node says: " + reason,
          () -> String.valueOf(client.get("/health").field("reason")).startsWith(reason));
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "; it says " + client.get("/health").body(), e);
    }
  }

  /** A segment with another version in its header, and the checksum that belongs to it. */
  private static byte[] withVersion(Path segment, int version) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment)).putShort(9, (short) version);
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), 1, 507);
    return bytes.putInt(508, (int) crc.getValue()).array();
  }

  private static Map<Path, String> contents(Path directory) throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    for (Path file : StoredCluster.files(directory)) {
      contents.put(file, HexFormat.of().formatHex(Files.readAllBytes(file)));
    }
    return contents;
  }
}
