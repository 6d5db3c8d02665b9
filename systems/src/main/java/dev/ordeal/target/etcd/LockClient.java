package dev.ordeal.target.etcd;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JsonHttp;
import dev.ordeal.history.Call;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Acquires and releases locks through one node. A lock is a key that etcd deletes when its lease
 * ends, even if the client still needs it. Its fencing token is the revision at which the key was
 * created.
 */
final class LockClient extends BlockingClient<JsonHttp> {
  private final HostPort node;
  private final Duration lease;

  LockClient(HostPort node, Duration lease) {
    this.node = node;
    this.lease = lease;
  }

  @Override
  protected JsonHttp connect() {
    return new JsonHttp(node);
  }

  @Override
  protected Object execute(JsonHttp etcd, Operation operation)
      throws IOException, RefusedException, InterruptedException {
    String key = EtcdClient.base64(operation.key());
    return switch (operation.f()) {
      case "acquire" -> acquire(etcd, key);
      case "release" -> {
        long token = (Long) operation.value();
        Map<String, Object> delete = Map.of("requestDeleteRange", Map.of("key", key));
        ifCreatedAt(token, etcd, key, delete, "not held with this token");
        yield token;
      }
      default -> throw new RefusedException("unknown function " + operation.f());
    };
  }

  private long acquire(JsonHttp etcd, String key)
      throws IOException, RefusedException, InterruptedException {
    String id =
        etcd.post("/v3/lease/grant", Map.of("TTL", lease.toSeconds())).path("ID").asString("");
    Map<String, Object> put = Map.of("requestPut", Map.of("key", key, "value", "", "lease", id));
    return ifCreatedAt(0, etcd, key, put, "held by another client")
        .path("header")
        .path("revision")
        .asLong(0);
  }

  /** Makes a change if the key was created at this revision, 0 if it must not exist. */
  private static JsonNode ifCreatedAt(
      long revision, JsonHttp etcd, String key, Map<String, Object> change, String otherwise)
      throws IOException, RefusedException, InterruptedException {
    Map<String, Object> condition =
        Map.of("key", key, "target", "CREATE", "create_revision", revision);
    JsonNode answer =
        etcd.post("/v3/kv/txn", Map.of("compare", List.of(condition), "success", List.of(change)));
    if (!answer.path("succeeded").asBoolean(false)) {
      throw new RefusedException(Call.REFUSED + otherwise);
    }
    return answer;
  }
}
