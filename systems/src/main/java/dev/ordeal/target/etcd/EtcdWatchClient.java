package dev.ordeal.target.etcd;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JsonHttp;
import dev.ordeal.harness.target.StoredText;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import dev.ordeal.workload.WatchWorkload;
import dev.ordeal.workload.Watched;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

/**
 * Changes a key and watches it. The watch stays open between operations. etcd promises every event
 * from any revision on, unless it says that the revision is compacted.
 */
final class EtcdWatchClient extends BlockingClient<EtcdWatchClient.Connection> {
  /** A node serves the watches that are behind every 100 ms. */
  private static final int FIRST_MILLIS = 250;

  private static final int FURTHER_MILLIS = 2;

  /** After so many operations without an event, the connection may be dead. */
  private static final int SILENT_MAX = 4;

  private final HostPort node;

  EtcdWatchClient(HostPort node) {
    this.node = node;
  }

  final class Connection implements AutoCloseable {
    private final JsonHttp http = new JsonHttp(node);
    private volatile Optional<WatchStream> stream = Optional.empty();
    private long position;
    private int silent;

    private Watched watch(String key, long after) throws IOException {
      if (stream.isEmpty() || after != position || silent == SILENT_MAX) {
        endWatch();
        stream = Optional.of(new WatchStream(node, key, after));
      }
      WatchStream open = stream.orElseThrow();
      List<Watched.Change> changes = new ArrayList<>();
      for (Optional<JsonNode> next = open.next(FIRST_MILLIS);
          next.isPresent();
          next = open.next(FURTHER_MILLIS)) {
        long oldest = next.get().path("compact_revision").asLong(0);
        if (oldest > after + 1) {
          endWatch();
          return changes.isEmpty() ? watch(key, oldest - 1) : new Watched(after, changes);
        }
        if (next.get().path("canceled").asBoolean(false)) {
          throw new IOException("the watch was canceled: " + next.get());
        }
        next.get().path("events").forEach(event -> changes.add(change(event)));
      }
      Watched watched = new Watched(after, changes);
      position = watched.upTo();
      silent = changes.isEmpty() ? silent + 1 : 0;
      return watched;
    }

    private void endWatch() throws IOException {
      Optional<WatchStream> last = stream;
      stream = Optional.empty();
      silent = 0;
      if (last.isPresent()) {
        last.get().close();
      }
    }

    @Override
    public void close() throws IOException {
      http.close();
      endWatch();
    }
  }

  private static Watched.Change change(JsonNode event) {
    JsonNode pair = event.path("kv");
    return new Watched.Change(
        pair.path("mod_revision").asLong(0),
        event.path("type").asString("").equals("DELETE")
            ? OptionalLong.empty()
            : OptionalLong.of(StoredText.number(EtcdClient.text(pair))));
  }

  @Override
  protected Connection connect() {
    return new Connection();
  }

  @Override
  protected Object execute(Connection etcd, Operation operation)
      throws IOException, RefusedException, InterruptedException {
    if (operation.f().equals(WatchWorkload.NAME)) {
      return etcd.watch(operation.key(), (Long) operation.value()).toJson();
    }
    String key = EtcdClient.base64(operation.key());
    boolean deletes = operation.value() == null;
    JsonNode answer =
        deletes
            ? etcd.http.post("/v3/kv/deleterange", Map.of("key", key))
            : etcd.http.post(
                "/v3/kv/put",
                Map.of("key", key, "value", EtcdClient.base64(operation.value().toString())));
    return deletes && answer.path("deleted").asLong(0) == 0
        ? null
        : answer.path("header").path("revision").asLong(0);
  }
}
