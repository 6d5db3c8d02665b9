package dev.ordeal.target.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.HostPort;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Stat;

/**
 * A session with one server, through ZooKeeper's own client library. Requests wait in the library
 * until it is connected, and are sent at most once.
 */
final class Session implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 4_000;
  private static final int ANY_VERSION = -1;

  /**
   * The answer to a request.
   *
   * @param code OK, the server's error, or the reason why there is no answer
   * @param sent whether the request may have reached the server
   * @param content the content of the znode, if it was read
   * @param version the version of the znode, if it was read
   */
  record Reply(Code code, boolean sent, String content, int version) {}

  /** Counts how often the library connected, so that requests know whether they were sent. */
  private final AtomicInteger connections = new AtomicInteger();

  private final ZooKeeper library;
  private final ZooKeeperWrites writes;

  /** Begins to connect; does not wait for it. */
  Session(HostPort server, ZooKeeperWrites writes) throws IOException {
    this.writes = writes;
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
    library = new ZooKeeper(server.toString(), TIMEOUT_MILLIS, this::changed, false, config);
  }

  private void changed(WatchedEvent event) {
    if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
      connections.incrementAndGet();
    }
  }

  /** Returns whether the session can still be used, now or once it is connected again. */
  boolean lives() {
    return library.getState().isAlive();
  }

  /** Reads a znode from the server's memory. */
  CompletionStage<Reply> get(String path) {
    Request request = new Request();
    library.getData(
        path, false, (code, p, context, data, stat) -> request.answer(code, data, stat), null);
    return request.reply;
  }

  /** Replaces the content of a znode, whatever its version. */
  CompletionStage<Reply> set(String path, String content) {
    return set(path, content, ANY_VERSION);
  }

  /** Replaces the content of a znode that still has this version. */
  CompletionStage<Reply> set(String path, String content, int version) {
    if (writes == ZooKeeperWrites.MULTI) {
      return multi(Op.setData(path, content.getBytes(UTF_8), version));
    }
    Request request = new Request();
    library.setData(
        path,
        content.getBytes(UTF_8),
        version,
        (code, p, context, stat) -> request.answer(code, null, stat),
        null);
    return request.reply;
  }

  /** Creates a znode. */
  CompletionStage<Reply> create(String path, String content) {
    if (writes == ZooKeeperWrites.MULTI) {
      return multi(
          Op.create(
              path, content.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
    }
    Request request = new Request();
    library.create(
        path,
        content.getBytes(UTF_8),
        ZooDefs.Ids.OPEN_ACL_UNSAFE,
        CreateMode.PERSISTENT,
        (code, p, context, name) -> request.answer(code, null, null),
        null);
    return request.reply;
  }

  /** Deletes a znode, whatever its version. */
  CompletionStage<Reply> delete(String path) {
    if (writes == ZooKeeperWrites.MULTI) {
      return multi(Op.delete(path, ANY_VERSION));
    }
    Request request = new Request();
    library.delete(path, ANY_VERSION, (code, p, context) -> request.answer(code, null, null), null);
    return request.reply;
  }

  /** Waits until the server has applied what its leader had committed. */
  CompletionStage<Reply> sync(String path) {
    Request request = new Request();
    library.sync(path, (code, p, context) -> request.answer(code, null, null), null);
    return request.reply;
  }

  /**
   * Waits until the server has applied a new transaction, which needs a quorum and changes nothing.
   */
  CompletionStage<Reply> commitNothing() {
    return multi(Op.check("/", ANY_VERSION));
  }

  private CompletionStage<Reply> multi(Op only) {
    Request request = new Request();
    library.multi(
        List.of(only), (code, p, context, results) -> request.answer(code, null, null), null);
    return request.reply;
  }

  /** Ends the session in the background, because the library waits for the server's answer. */
  @Override
  public void close() {
    Thread thread =
        new Thread(
            () -> {
              try {
                library.close();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            },
            "zookeeper-close");
    thread.setDaemon(true);
    thread.start();
  }

  /** A request that is about to be handed to the library. */
  private final class Request {
    private final CompletableFuture<Reply> reply = new CompletableFuture<>();

    // In this order: a connection made in between is then counted as a later one.
    private final int connectionsBefore = connections.get();
    private final boolean connected = library.getState().isConnected();

    /** Called in the thread that also counts connections, in the order in which all happened. */
    void answer(int code, byte[] data, Stat stat) {
      boolean sent = connected || connections.get() != connectionsBefore;
      String content = data == null ? null : new String(data, UTF_8);
      int version = stat == null ? 0 : stat.getVersion();
      reply.complete(new Reply(Code.get(code), sent, content, version));
    }
  }
}
