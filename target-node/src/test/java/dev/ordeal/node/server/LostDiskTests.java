package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node whose data is deleted. */
@Tag("store")
@Timeout(120)
class LostDiskTests {

  @TempDir private Path directory;
  private ServerCluster cluster;

  @AfterEach
  void stop() {
    cluster.close();
  }

  /** Its peers have forgotten its incarnations, but their logs name its disk. */
  @Test
  void a_node_without_its_data_does_not_vote_even_if_its_peers_were_restarted() throws Exception {
    cluster = new ServerCluster(directory, 70, 7421).start();
    Await.until("a write is acknowledged", () -> cluster.client(0).put("k", "1").status() == 200);
    for (int node = 0; node < 3; node++) {
      cluster.stop(node);
    }
    delete(cluster.data(1));

    cluster.start(1);
    cluster.start(2);

    Await.until(
        "n2 says what is wrong",
        () -> String.valueOf(cluster.client(1).get("/health").field("reason")).contains("lost"));
    assertThat(cluster.client(1).ready()).isFalse();
    assertThat(cluster.client(2).ready()).as("n2 and n3 are no majority").isFalse();

    cluster.start(0);
    Await.until("n1 and n3 are one", cluster.client(0)::ready);
    Await.until("the write is there", () -> "1".equals(value(cluster.client(2))));
    assertThat(cluster.client(1).ready()).isFalse();
  }

  /** Its peers remember its incarnations. Then one of them fails, so the new disk must count. */
  @Test
  void a_node_that_may_rejoin_empty_gets_its_data_back_and_votes_again() throws Exception {
    cluster = new ServerCluster(directory, 74, 7425).start();
    Await.until("a write is acknowledged", () -> cluster.client(0).put("k", "1").status() == 200);
    cluster.stop(1);
    delete(cluster.data(1));

    cluster.rejoinEmpty(1).start(1);
    Await.until("n2 votes again", cluster.client(1)::ready);
    cluster.stop(0);

    Await.until("n2 and n3 are a majority", () -> "1".equals(value(cluster.client(1))));
    Await.until("they take writes", () -> cluster.client(2).put("k", "2").status() == 200);
  }

  private static String value(ApiClient client) throws IOException, InterruptedException {
    return String.valueOf(client.get("/v1/kv/k").field("value"));
  }

  private static void delete(Path directory) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.list(directory)) {
      files = all.toList();
    }
    for (Path file : files) {
      Files.delete(file);
    }
  }
}
