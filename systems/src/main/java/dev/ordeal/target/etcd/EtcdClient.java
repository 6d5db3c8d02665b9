package dev.ordeal.target.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JsonHttp;
import dev.ordeal.harness.target.JsonRegisterClient;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** A client of one node, through etcd's JSON gateway. */
final class EtcdClient extends JsonRegisterClient<JsonHttp> {
  private final HostPort node;
  private final boolean serializableReads;

  EtcdClient(HostPort node, boolean serializableReads) {
    this.node = node;
    this.serializableReads = serializableReads;
  }

  @Override
  protected JsonHttp connect() {
    return new JsonHttp(node);
  }

  @Override
  protected String read(JsonHttp etcd, String key)
      throws IOException, RefusedException, InterruptedException {
    return range(etcd, key, serializableReads);
  }

  @Override
  protected String readLocal(JsonHttp etcd, String key)
      throws IOException, RefusedException, InterruptedException {
    return range(etcd, key, /* serializable= */ true);
  }

  private static String range(JsonHttp etcd, String key, boolean serializable)
      throws IOException, RefusedException, InterruptedException {
    JsonNode answer =
        etcd.post("/v3/kv/range", Map.of("key", base64(key), "serializable", serializable));
    JsonNode pair = answer.path("kvs").path(0);
    return pair.isMissingNode() ? null : text(pair);
  }

  @Override
  protected void write(JsonHttp etcd, String key, String text)
      throws IOException, RefusedException, InterruptedException {
    etcd.post("/v3/kv/put", Map.of("key", base64(key), "value", base64(text)));
  }

  @Override
  protected void deleteKey(JsonHttp etcd, String key)
      throws IOException, RefusedException, InterruptedException {
    etcd.post("/v3/kv/deleterange", Map.of("key", base64(key)));
  }

  @Override
  protected boolean storesEmptyText() {
    return true;
  }

  @Override
  protected boolean compareAndSet(JsonHttp etcd, String key, String expected, String text)
      throws IOException, RefusedException, InterruptedException {
    // A key that was never written has the creation revision 0.
    Map<String, Object> condition =
        expected == null
            ? Map.of("key", base64(key), "target", "CREATE", "create_revision", 0)
            : Map.of("key", base64(key), "target", "VALUE", "value", base64(expected));
    Map<String, Object> put =
        Map.of("requestPut", Map.of("key", base64(key), "value", base64(text)));
    return etcd.post("/v3/kv/txn", Map.of("compare", List.of(condition), "success", List.of(put)))
        .path("succeeded")
        .asBoolean(false);
  }

  /** Returns a text as the gateway takes keys and values. */
  static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  /** Returns the value of a key-value pair. The gateway leaves an empty one out. */
  static String text(JsonNode pair) {
    return new String(Base64.getDecoder().decode(pair.path("value").asString("")), UTF_8);
  }
}
