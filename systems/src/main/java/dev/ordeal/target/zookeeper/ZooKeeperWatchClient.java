package dev.ordeal.target.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.DamagedValueException;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.StoredText;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import dev.ordeal.workload.WatchWorkload;
import dev.ordeal.workload.Watched;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Changes a znode and watches it. A watch fires once, so changes may be skipped until it is set
 * again. But a session must get the event before it sees newer data, also across reconnects.
 *
 * <p>A deleted znode has no zxid. So each change also writes its value to the parent, whose zxid is
 * the revision.
 */
final class ZooKeeperWatchClient extends BlockingClient<ZooKeeperWatchClient.Connection> {
  /** Long, so that sessions and their watches outlive faults. */
  private static final int SESSION_MILLIS = 30_000;

  private static final int ANY_VERSION = -1;
  private static final int ATTEMPTS = 20;
  private static final String CHILD = "/value";

  private final HostPort server;
  private final boolean rewatches;
  private final boolean isPersistent;

  ZooKeeperWatchClient(HostPort server, boolean rewatches, boolean isPersistent) {
    this.isPersistent = isPersistent;
    this.rewatches = rewatches;
    this.server = server;
  }

  /** A watch, and the state that was read after it was set. */
  private record Armed(AtomicBoolean fired, Watched.Change state, int disconnects) {}

  /** A session. */
  static final class Connection implements AutoCloseable {
    private final AtomicInteger disconnects = new AtomicInteger();
    private final ZooKeeper library;
    private Optional<Armed> armed = Optional.empty();
    private Optional<PersistentWatch> persistent = Optional.empty();

    Connection(HostPort server, boolean rewatches) throws IOException {
      ZKClientConfig config = new ZKClientConfig();
      config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
      config.setProperty(ZKClientConfig.DISABLE_AUTO_WATCH_RESET, Boolean.toString(!rewatches));
      library = new ZooKeeper(server.toString(), SESSION_MILLIS, this::changed, false, config);
    }

    private void changed(WatchedEvent event) {
      if (event.getState() == Watcher.Event.KeeperState.Disconnected) {
        disconnects.incrementAndGet();
      }
    }

    private Watched watch(String path, long after) throws KeeperException, InterruptedException {
      Watched.Change now = read(path);
      if (armed.isEmpty() || armed.get().fired.get() || mayHaveMissed(armed.get(), now)) {
        now = arm(path);
      } else if (now.revision() != armed.get().state.revision()) {
        return new Watched(armed.get().state.revision(), now.revision(), List.of());
      }
      return now.revision() > after
          ? new Watched(now.revision() - 1, List.of(now))
          : new Watched(after, List.of());
    }

    private Watched watchPersistently(String path, long after)
        throws KeeperException, InterruptedException, RefusedException {
      if (persistent.isEmpty()) {
        PersistentWatch watch = new PersistentWatch();
        library.addWatch(path, watch, AddWatchMode.PERSISTENT_RECURSIVE);
        persistent = Optional.of(watch);
      }
      int before = disconnects.get();
      Watched.Change now = read(path);
      return persistent.get().between(after, now, before, disconnects.get());
    }

    /** The documented exception: a znode that comes and goes while the client is disconnected. */
    private boolean mayHaveMissed(Armed watch, Watched.Change now) {
      return watch.state.value().isEmpty()
          && now.value().isEmpty()
          && watch.disconnects != disconnects.get();
    }

    private Watched.Change arm(String path) throws KeeperException, InterruptedException {
      armed = Optional.empty();
      int before = disconnects.get();
      AtomicBoolean fired = new AtomicBoolean();
      library.exists(
          path + CHILD,
          event -> fired.compareAndSet(false, event.getType() != Watcher.Event.EventType.None));
      armed = Optional.of(new Armed(fired, read(path), before));
      return armed.get().state;
    }

    /** Only the answers of asynchronous calls are ordered with events. */
    private Watched.Change read(String path) throws KeeperException, InterruptedException {
      CompletableFuture<Watched.Change> state = new CompletableFuture<>();
      library.getData(
          path,
          false,
          (number, any, context, data, stat) -> {
            KeeperException.Code code = KeeperException.Code.get(number);
            if (code == KeeperException.Code.OK) {
              try {
                state.complete(
                    new Watched.Change(
                        stat.getMzxid(),
                        data.length == 0
                            ? OptionalLong.empty()
                            : OptionalLong.of(StoredText.number(new String(data, UTF_8)))));
              } catch (DamagedValueException e) {
                state.completeExceptionally(e);
              }
            } else if (code == KeeperException.Code.NONODE) {
              state.complete(new Watched.Change(0, OptionalLong.empty()));
            } else {
              state.completeExceptionally(KeeperException.create(code));
            }
          },
          null);
      try {
        return state.get();
      } catch (ExecutionException e) {
        if (e.getCause() instanceof DamagedValueException damaged) {
          throw damaged;
        }
        throw (KeeperException) e.getCause();
      }
    }

    private long write(String path, byte[] data, boolean namesValue)
        throws KeeperException, InterruptedException, RefusedException {
      Op note = Op.setData(path, data, ANY_VERSION);
      List<List<Op>> ways =
          List.of(
              List.of(Op.setData(path + CHILD, data, ANY_VERSION), note),
              List.of(create(path + CHILD, data), note),
              List.of(create(path, data), create(path + CHILD, data), note));
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        List<Op> steps = new ArrayList<>(ways.get(attempt % ways.size()));
        if (namesValue) {
          steps.add(steps.size() - 1, create(path + "/" + new String(data, UTF_8), data));
        }
        Optional<Long> revision = commit(steps);
        if (revision.isPresent()) {
          return revision.get();
        }
      }
      throw new RefusedException("other clients were faster " + ATTEMPTS + " times");
    }

    private static Op create(String path, byte[] data) {
      return Op.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Returns the zxid; empty if a znode was there or missing, so that nothing has changed. */
    private Optional<Long> commit(List<Op> steps) throws KeeperException, InterruptedException {
      try {
        return Optional.of(
            ((OpResult.SetDataResult) library.multi(steps).get(steps.size() - 1))
                .getStat()
                .getMzxid());
      } catch (KeeperException.NoNodeException | KeeperException.NodeExistsException e) {
        return Optional.empty();
      }
    }

    @Override
    public void close() {
      try {
        library.close();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  protected Connection connect() throws IOException {
    return new Connection(server, rewatches);
  }

  @Override
  protected Object execute(Connection session, Operation operation)
      throws KeeperException, InterruptedException, RefusedException {
    String path = "/" + URLEncoder.encode(operation.key(), UTF_8);
    // An operation that waits for the connection may time out, and the session would end with it.
    if ((session.armed.isPresent() || session.persistent.isPresent())
        && session.library.getState().isAlive()
        && !session.library.getState().isConnected()) {
      throw new RefusedException("not sent: not connected");
    }
    if (operation.f().equals(WatchWorkload.NAME)) {
      try {
        long after = (Long) operation.value();
        return (isPersistent ? session.watchPersistently(path, after) : session.watch(path, after))
            .toJson();
      } catch (KeeperException.ConnectionLossException e) {
        throw new RefusedException("connection lost"); // This keeps the session.
      }
    }
    if (operation.value() == null) {
      return session
          .commit(
              List.of(
                  Op.delete(path + CHILD, ANY_VERSION), Op.setData(path, new byte[0], ANY_VERSION)))
          .orElse(null);
    }
    return session.write(path, operation.value().toString().getBytes(UTF_8), isPersistent);
  }
}
