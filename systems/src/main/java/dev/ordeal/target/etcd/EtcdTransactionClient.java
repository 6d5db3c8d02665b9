package dev.ordeal.target.etcd;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JsonHttp;
import dev.ordeal.harness.target.StoredText;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import dev.ordeal.workload.TransactionWorkloads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Executes an operation {@code txn} as programs use etcd's transactions: it reads all keys at once,
 * and writes if none of those that it used has changed meanwhile.
 *
 * <p>It reports the revision of each register that it read or wrote, so that the order of all
 * writes is known. Lists show their order themselves.
 */
final class EtcdTransactionClient extends BlockingClient<JsonHttp> {
  private final JsonMapper json = JsonMapper.builderWithJackson2Defaults().build();
  private final StoredText stored = new StoredText();
  private final HostPort node;
  private final boolean serializableReads;
  private final boolean lists;

  EtcdTransactionClient(HostPort node, boolean serializableReads, String workload) {
    this.node = node;
    this.serializableReads = serializableReads;
    this.lists = TransactionWorkloads.hasLists(workload);
  }

  /** What a key holds: a value, and the revision of its last change, 0 if it never had one. */
  private record Held(Object value, long revision) {}

  @Override
  protected JsonHttp connect() {
    return new JsonHttp(node);
  }

  @Override
  protected Object execute(JsonHttp etcd, Operation operation)
      throws IOException, RefusedException, InterruptedException {
    List<?> steps = (List<?>) operation.value();
    Map<Object, Held> held = read(etcd, operation.key(), steps);
    Map<Object, Object> written = new LinkedHashMap<>();
    List<Object> conditions = new ArrayList<>();
    List<List<Object>> results = new ArrayList<>();
    for (Object each : steps) {
      List<?> step = (List<?>) each;
      Object name = step.get(1);
      Held before = held.get(name);
      boolean writes = !step.get(0).equals("r");
      if (!written.containsKey(name) && (lists || !writes)) {
        conditions.add(
            Map.of(
                "key", key(operation.key(), name),
                "target", "MOD",
                "mod_revision", before.revision()));
      }
      Object value = written.getOrDefault(name, before.value());
      if (writes) {
        value = lists ? appended(value, step.get(2)) : step.get(2);
        written.put(name, value);
      }
      boolean old = !lists && !written.containsKey(name) && before.revision() > 0;
      results.add(
          old
              ? List.of("r", name, value, before.revision())
              : Arrays.asList(step.get(0), name, writes ? step.get(2) : value));
    }
    if (!written.isEmpty()) {
      long revision = write(etcd, operation.key(), conditions, written);
      results.replaceAll(step ->
          step.get(0).equals("w") ? List.of("w", step.get(1), step.get(2), revision) : step);
    }
    return results;
  }

  private static String key(String key, Object name) {
    return EtcdClient.base64(key + "/" + name);
  }

  private static List<Object> appended(Object list, Object element) {
    List<Object> longer = new ArrayList<>(list == null ? List.of() : (List<?>) list);
    longer.add(element);
    return longer;
  }

  /** Reads the keys of all steps in one transaction. */
  private Map<Object, Held> read(JsonHttp etcd, String key, List<?> steps)
      throws IOException, RefusedException, InterruptedException {
    List<Object> names = steps.stream().map(step -> (Object) ((List<?>) step).get(1)).toList();
    List<Object> ranges = new ArrayList<>();
    for (Object name : names) {
      ranges.add(
          Map.of("requestRange", Map.of("key", key(key, name), "serializable", serializableReads)));
    }
    JsonNode answers = etcd.post("/v3/kv/txn", Map.of("success", ranges)).path("responses");
    Map<Object, Held> held = new LinkedHashMap<>();
    for (int i = 0; i < names.size(); i++) {
      JsonNode found = answers.path(i).path("response_range").path("kvs").path(0);
      Object value = found.isMissingNode() ? null : stored.json(EtcdClient.text(found));
      held.put(names.get(i), new Held(value, found.path("mod_revision").asLong(0)));
    }
    return held;
  }

  /** Writes all changes if the conditions hold, and returns the revision. */
  private long write(
      JsonHttp etcd, String key, List<Object> conditions, Map<Object, Object> changes)
      throws IOException, RefusedException, InterruptedException {
    List<Object> puts = new ArrayList<>();
    for (Map.Entry<Object, Object> change : changes.entrySet()) {
      String text = json.writeValueAsString(change.getValue());
      puts.add(
          Map.of(
              "requestPut",
              Map.of("key", key(key, change.getKey()), "value", EtcdClient.base64(text))));
    }
    JsonNode answer = etcd.post("/v3/kv/txn", Map.of("compare", conditions, "success", puts));
    if (!answer.path("succeeded").asBoolean(false)) {
      throw new RefusedException("refused: another client has changed what this one read");
    }
    return answer.path("header").path("revision").asLong(0);
  }
}
