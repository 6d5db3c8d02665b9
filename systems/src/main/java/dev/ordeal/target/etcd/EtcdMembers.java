package dev.ordeal.target.etcd;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JsonHttp;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** The members of a cluster, as one of its nodes knows them. */
final class EtcdMembers {
  /** The byte 0 in base64, as etcd's JSON wants it. */
  private static final String ANY_KEY = "AA==";

  private final JsonHttp node;

  EtcdMembers(HostPort node) {
    this(new JsonHttp(node));
  }

  EtcdMembers(JsonHttp node) {
    this.node = node;
  }

  /** Returns whether the node leads the cluster. */
  boolean isLeader() throws IOException, RefusedException, InterruptedException {
    JsonNode status = node.post("/v3/maintenance/status", Map.of());
    return status
        .path("leader")
        .asString("")
        .equals(status.path("header").path("member_id").asString(""));
  }

  private JsonNode list() throws IOException, RefusedException, InterruptedException {
    return node.post("/v3/cluster/member/list", Map.of()).path("members");
  }

  /** Returns the names of the members. One that was added has none until its node has joined. */
  Set<String> names() throws IOException, RefusedException, InterruptedException {
    Set<String> names = new TreeSet<>();
    list().forEach(member -> names.add(member.path("name").asString("")));
    names.remove("");
    return names;
  }

  /**
   * Removes and adds members until the cluster has those with these addresses. Fails while etcd
   * thinks that the change could cost the majority, which it does for five seconds after the last.
   */
  void change(Collection<String> peerUrls)
      throws IOException, RefusedException, InterruptedException {
    // The node's own list of members may be out of date. A linearizable read makes it catch up.
    node.post("/v3/kv/range", Map.of("key", ANY_KEY));
    Map<String, String> ids = new TreeMap<>();
    for (JsonNode member : list()) {
      ids.put(member.path("peerURLs").path(0).asString(""), member.path("ID").asString(""));
    }
    for (Map.Entry<String, String> member : ids.entrySet()) {
      if (!peerUrls.contains(member.getKey())) {
        node.post("/v3/cluster/member/remove", Map.of("ID", member.getValue()));
      }
    }
    for (String url : peerUrls) {
      if (!ids.containsKey(url)) {
        node.post("/v3/cluster/member/add", Map.of("peerURLs", Set.of(url)));
      }
    }
  }
}
