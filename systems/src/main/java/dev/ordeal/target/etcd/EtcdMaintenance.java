package dev.ordeal.target.etcd;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JsonHttp;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The tasks of etcd's maintenance API. */
final class EtcdMaintenance {
  private static final String STATUS = "/v3/maintenance/status";

  private EtcdMaintenance() {}

  /** Drops all revisions before the node's present one. */
  static void compact(ClientView view) throws IOException, RefusedException, InterruptedException {
    String revision = post(view, view.node(), STATUS, Map.of()).at("/header/revision").asString("");
    post(view, view.node(), "/v3/kv/compaction", Map.of("revision", revision, "physical", true));
  }

  static void defragment(ClientView view)
      throws IOException, RefusedException, InterruptedException {
    post(view, view.node(), "/v3/maintenance/defragment", Map.of());
  }

  /** Makes the node the leader. */
  static void transferLeadership(ClientView view)
      throws IOException, RefusedException, InterruptedException {
    JsonNode status = post(view, view.node(), STATUS, Map.of());
    for (JsonNode member :
        post(view, view.node(), "/v3/cluster/member/list", Map.of()).path("members")) {
      if (member.path("ID").equals(status.path("leader"))) {
        post(
            view,
            member.path("name").asString(""),
            "/v3/maintenance/transfer-leadership",
            Map.of("targetID", status.at("/header/member_id").asString("")));
        return;
      }
    }
    throw new IOException("it knows no leader");
  }

  private static JsonNode post(ClientView view, String node, String path, Object body)
      throws IOException, RefusedException, InterruptedException {
    try (JsonHttp http = new JsonHttp(view.address(node, EtcdTarget.CLIENT))) {
      return http.post(path, body);
    }
  }
}
