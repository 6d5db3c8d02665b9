package dev.ordeal.target.ratis.node;

import dev.ordeal.target.raft.ApplyDelay;
import dev.ordeal.target.raft.RecordFile;
import dev.ordeal.target.raft.TextMap;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;

/** The replicated map as the library wants it. A snapshot is one file with all values. */
final class RatisMap extends BaseStateMachine {
  private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
  private final TextMap map = new TextMap();
  private final ApplyDelay delay = new ApplyDelay();

  /** With {@code apply=late}, the thread that applies all entries in their order. */
  private final Optional<Executor> applier =
      delay.isLate() ? Optional.of(Executors.newSingleThreadExecutor()) : Optional.empty();

  private volatile Optional<RaftStorage> directory = Optional.empty();

  String get(String key) {
    return map.get(key);
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage directory)
      throws IOException {
    super.initialize(server, group, directory);
    storage.init(directory);
    this.directory = Optional.of(directory);
    reinitialize();
  }

  /** The library closes its server unless this is paused when another node has sent a snapshot. */
  @Override
  public synchronized void pause() {
    if (getLifeCycle().compareAndTransition(LifeCycle.State.RUNNING, LifeCycle.State.PAUSING)) {
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    }
  }

  /** Loads the newest snapshot, at the start and after another node has sent one. */
  @Override
  public void reinitialize() throws IOException {
    // Entries from before the snapshot must not be applied after it.
    applier.ifPresent(thread -> CompletableFuture.runAsync(() -> {}, thread).join());
    synchronized (this) {
      getLifeCycle().startAndTransition(this::load, IOException.class);
    }
  }

  private void load() throws IOException {
    // A new storage object rescans the directory. The existing one caches its newest snapshot,
    // and Ratis 3.0 has no loadLatestSnapshot to refresh that cache.
    SimpleStateMachineStorage fresh = new SimpleStateMachineStorage();
    if (directory.isPresent()) {
      fresh.init(directory.orElseThrow());
    }
    SingleFileSnapshotInfo newest = fresh.getLatestSnapshot();
    if (newest == null) {
      return;
    }
    SingleFileSnapshotInfo snapshot = storage.updateLatestSnapshot(newest);
    File file = snapshot.getFile().getPath().toFile();
    MD5Hash sum = snapshot.getFile().getFileDigest();
    if (sum != null) {
      MD5FileUtil.verifySavedMD5(file, sum);
    }
    try (DataInputStream in = new DataInputStream(Files.newInputStream(file.toPath()))) {
      map.readFrom(in);
    }
    setLastAppliedTermIndex(SimpleStateMachineStorage.getTermIndexFromSnapshotFile(file));
  }

  @Override
  public SimpleStateMachineStorage getStateMachineStorage() {
    return storage;
  }

  @Override
  public synchronized long takeSnapshot() throws IOException {
    TermIndex last = getLastAppliedTermIndex();
    File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
    // The library would take a file with the final name for a snapshot, even if it is incomplete.
    File unfinished = new File(file + ".tmp");
    try (FileOutputStream out = new FileOutputStream(unfinished)) {
      map.writeTo(new DataOutputStream(out));
      out.getFD().sync();
    }
    Files.move(unfinished.toPath(), file.toPath(), StandardCopyOption.ATOMIC_MOVE);
    RecordFile.forceName(file.toPath());
    MD5Hash sum = MD5FileUtil.computeAndSaveMd5ForFile(file);
    storage.updateLatestSnapshot(
        new SingleFileSnapshotInfo(new FileInfo(file.toPath(), sum), last));
    return last.getIndex();
  }

  /** The library leaves this to its user: a leader whose log has failed would go on leading. */
  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
    cause.printStackTrace();
    Runtime.getRuntime().halt(1);
  }

  /** Answers a read that the library has found to be due. */
  @Override
  public CompletableFuture<Message> query(Message request) {
    return CompletableFuture.completedFuture(
        Message.valueOf(map.apply(request.getContent().toStringUtf8())));
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    Supplier<Message> work =
        () -> {
          delay.pause();
          return apply(entry);
        };
    return applier.isPresent()
        ? CompletableFuture.supplyAsync(work, applier.get())
        : CompletableFuture.completedFuture(work.get());
  }

  /** The library's own entries count as applied only after the commands before them. */
  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    applier.orElse(Runnable::run).execute(() -> updateLastAppliedTermIndex(term, index));
  }

  private synchronized Message apply(LogEntryProto entry) {
    String answer = map.apply(entry.getStateMachineLogEntry().getLogData().toStringUtf8());
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    return Message.valueOf(answer);
  }
}
