package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.format.FormatVersion;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients read and write keys without consensus on real nodes. */
class EventualHandlerTests {

  private static final String KEY = "/v1/eventual/a%2Fb";

  @TempDir private Path directory;

  @Test
  @Tag("store")
  void nodes_accept_writes_alone_and_tell_each_other() throws Exception {
    try (ServerCluster cluster = new ServerCluster(directory, 81, 7451)) {
      cluster.format(2, FormatVersion.V3);
      cluster.start();
      ApiClient first = cluster.client(0);

      assertThat(first.get(KEY).toString()).startsWith("404 ").contains("\"stamp\":null");
      ApiClient.Reply written = first.send("PUT", KEY, "{\"b\": 1}");
      assertThat(written.status()).isEqualTo(200);
      assertThat((List<?>) written.field("stamp")).hasSize(3).last().isEqualTo("n1");
      Await.until(
          "n2 has the value", () -> cluster.client(1).get(KEY).body().contains("{\"b\":1}"));
      assertThat(first.send("DELETE", KEY, "").status()).isEqualTo(200);
      Await.until("n2 has deleted it", () -> cluster.client(1).get(KEY).status() == 404);

      assertThat(first.send("PUT", KEY, "null").toString()).startsWith("400 ").contains("DELETE");
      assertThat(first.send("POST", KEY, "1").toString())
          .startsWith("400 ")
          .contains("expected GET, PUT or DELETE /v1/eventual/{key}");
      assertThat(cluster.client(2).send("PUT", KEY, "1").toString())
          .startsWith("503 ")
          .contains("upgrading");
    }
  }
}
