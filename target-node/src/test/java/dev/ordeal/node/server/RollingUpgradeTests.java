package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.format.FormatVersion;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes change from the previous format to the current one and back, one after the other. */
class RollingUpgradeTests {

  private static final int NODES = 3;

  @TempDir private Path directory;

  @Test
  @Tag("store")
  void a_cluster_serves_while_its_nodes_write_different_formats() throws Exception {
    try (ServerCluster cluster = new ServerCluster(directory, 75, 7431)) {
      for (int node = 0; node < NODES; node++) {
        cluster.format(node, FormatVersion.V3);
      }
      cluster.start();
      int writes = 0;
      for (FormatVersion next : new FormatVersion[] {FormatVersion.V4, FormatVersion.V3}) {
        for (int node = 0; node < NODES; node++) {
          cluster.client(node).put("k" + writes, Integer.toString(writes));
          writes++;
          cluster.stop(node);
          cluster.format(node, next).start(node);
          Await.until("the node is back", cluster.client(node)::ready);
          assertThat(cluster.client(node).get("/status").field("format").toString())
              .isEqualTo(Integer.toString(next.wire()));
        }
      }

      for (int key = 0; key < writes; key++) {
        String path = "/v1/kv/k" + key;
        ApiClient.Reply read = cluster.client(key % NODES).get(path);
        assertThat(read.field("value")).hasToString(Integer.toString(key));
        assertThat(read.field("version")).as("the version of k%s", key).isNotNull();
        for (int node = 0; node < NODES; node++) {
          ApiClient replica = cluster.client(node);
          Await.until(
              "the replica has the same version",
              () ->
                  read.field("version").equals(replica.get(path + "?read=local").field("version")));
        }
      }
    }
  }
}
