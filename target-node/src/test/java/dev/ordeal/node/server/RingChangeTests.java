package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes leave the ring of a real cluster and join it again, while clients continue. */
@Timeout(120)
class RingChangeTests {

  private static final List<String> TWO = List.of("n1", "n2");
  private static final List<String> NEXT = List.of("n2", "n3", "n4");
  private static final List<String> ALL = List.of("n1", "n2", "n3");

  @TempDir private Path directory;

  @Test
  void a_node_leaves_the_ring_and_joins_it_again_with_the_data() throws Exception {
    try (ServerCluster cluster = new ServerCluster(directory, 85, 7471).start()) {
      ApiClient first = cluster.client(0);
      ApiClient third = cluster.client(2);
      Await.until("a write is acknowledged", () -> first.put("k", "1").status() == 200);

      Await.until("the ring changes", () -> ring(third, "[\"n2\",\"n1\"]") == 200);
      Await.until("n3 has left all groups", () -> members(first).equals(Map.of(TWO, 2)));
      // The node that has left passes requests on.
      Await.until("n3 writes", () -> third.put("k", "2").status() == 200);
      assertThat(third.ready()).isTrue();

      cluster.stop(0);
      cluster.start(0);
      Await.until(
          "the ring changes", () -> ring(cluster.client(1), "[\"n1\",\"n2\",\"n3\"]") == 200);
      Await.until("n3 is in all groups", () -> members(third).equals(Map.of(ALL, 2)));
      Await.until(
          "n3 has the data", () -> "2".equals(text(third.get("/v1/kv/k?read=local"), "value")));
    }
  }

  @Test
  @Tag("store")
  void a_node_that_the_cluster_did_not_know_takes_the_place_of_another() throws Exception {
    try (ServerCluster cluster = new ServerCluster(directory, 101, 7521).start()) {
      Await.until("a write is acknowledged", () -> cluster.client(0).put("k", "1").status() == 200);

      cluster.add(3);
      for (int node = 0; node < 3; node++) {
        cluster.stop(node);
        cluster.start(node);
        Await.until("the node is back", cluster.client(node)::ready);
      }
      cluster.start(3);
      ApiClient added = cluster.client(3);
      Await.until(
          "n4 is no member, and passes requests on", () -> added.put("k", "2").status() == 200);
      Await.until("the ring changes", () -> ring(added, "[\"n2\",\"n3\",\"n4\"]") == 200);
      Await.until("n4 is in all groups", () -> members(added).equals(Map.of(NEXT, 2)));
      cluster.stop(0);
      Await.until("n4 has the data", () -> "2".equals(text(added.get("/v1/kv/k"), "value")));

      cluster.remove(0);
      for (int node = 1; node <= 3; node++) {
        cluster.stop(node);
        cluster.start(node);
        Await.until("the node is back without n1", cluster.client(node)::ready);
      }
      Await.until("writes go on", () -> added.put("k", "3").status() == 200);
    }
  }

  @Test
  void other_members_than_the_nodes_there_are_get_one_clear_line() throws Exception {
    try (ServerCluster cluster = new ServerCluster(directory, 88, 7481).start()) {
      ApiClient client = cluster.client(0);
      for (String wrong : List.of("[]", "{}", "[\"n1\",\"n1\"]", "[\"n9\"]")) {
        ApiClient.Reply reply = client.send("PUT", "/v1/ring", wrong);
        assertThat(reply.status()).as(wrong).isEqualTo(400);
        assertThat(text(reply, "message")).startsWith("body: expected");
      }
      assertThat(client.get("/v1/ring").status()).isEqualTo(400);
    }
  }

  private static int ring(ApiClient client, String members) throws Exception {
    return client.send("PUT", "/v1/ring", members).status();
  }

  /** How many groups have which members, according to one node that has data of all. */
  private static Map<List<String>, Integer> members(ApiClient client)
      throws IOException, InterruptedException {
    Map<List<String>, Integer> counts = new HashMap<>();
    for (Object group : (List<?>) client.get("/status").field("groups")) {
      List<String> members =
          ((List<?>) ((Map<?, ?>) group).get("members"))
              .stream().map(Object::toString).sorted().toList();
      counts.merge(members, 1, Integer::sum);
    }
    return counts;
  }

  private static String text(ApiClient.Reply reply, String field) {
    return String.valueOf(reply.field(field));
  }
}
