package dev.ordeal.node.server;

import dev.ordeal.node.config.NodeConfig;
import dev.ordeal.node.config.StorageMode;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.policy.Policies;
import dev.ordeal.node.storage.Disk;
import dev.ordeal.node.storage.FileDisk;
import dev.ordeal.node.storage.LogIdentity;
import dev.ordeal.node.storage.LogRefusedException;
import dev.ordeal.node.storage.RecoveredLog;
import dev.ordeal.node.storage.RecoveredRecord;
import dev.ordeal.node.storage.Wal;
import dev.ordeal.node.storage.WalRecovery;
import dev.ordeal.node.storage.WritebackDisk;
import dev.ordeal.node.trace.TraceWriter;
import dev.ordeal.node.wire.LogRecordCodec;
import dev.ordeal.node.wire.MalformedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The result of a node's recovery: its log, ready for appends, and the records read from it.
 *
 * @param skipped the number of older records that are no longer needed
 * @param implied what holds before the records although the log does not say it; mostly empty
 * @param hasTags whether the tag of a key decides its partition
 */
record NodeRecovery(
    Wal wal, long skipped, List<LogRecord> implied, List<LogRecord> records, boolean hasTags) {

  private static final Logger LOG = LoggerFactory.getLogger(NodeRecovery.class);

  /** The records from which the core rebuilds its state. */
  List<LogRecord> state() {
    return Stream.concat(implied.stream(), records.stream()).toList();
  }

  /** Refuses a trace of a later version, before the start changes anything. */
  static void checkTrace(Path trace) throws StartException {
    try {
      TraceWriter.checkVersion(trace);
    } catch (IOException e) {
      throw new StartException("cannot continue the trace: " + e.getMessage(), false);
    }
  }

  /** Opens the configured data directory. */
  static Disk openDisk(NodeConfig config) throws StartException {
    try {
      Disk files = FileDisk.open(config.dataDirectory());
      return config.storage() == StorageMode.WRITEBACK ? new WritebackDisk(files) : files;
    } catch (IOException e) {
      throw new StartException("cannot open the data directory: " + e.getMessage(), false);
    }
  }

  /**
   * Recovers the log and begins the next incarnation; closes the disk if that fails.
   *
   * @param lowest the lowest incarnation to begin
   */
  static NodeRecovery recover(NodeConfig config, Policies policies, Disk disk, long lowest)
      throws StartException {
    try {
      return recoverOrThrow(config, policies, disk, lowest);
    } catch (LogRefusedException | MalformedException e) {
      close(disk);
      throw new StartException(e.getMessage(), true);
    } catch (IOException e) {
      close(disk);
      throw new StartException("cannot recover the log: " + e.getMessage(), false);
    }
  }

  private static NodeRecovery recoverOrThrow(
      NodeConfig config, Policies policies, Disk disk, long lowest) throws IOException {
    LogIdentity identity = new LogIdentity(config.cluster(), config.node());
    RecoveredLog log =
        WalRecovery.recover(disk, identity, policies.log())
            .startedAt(System.currentTimeMillis())
            .continuedAt(lowest);
    log.repairs().forEach(repair -> LOG.warn("log repaired: {}", repair));
    List<LogRecord> records = new ArrayList<>(log.records().size());
    for (RecoveredRecord record : log.records()) {
      LogRecord decoded = LogRecordCodec.decode(record.bytes(), record.format());
      boolean isOld = records.size() < log.recordsOfVersion1().orElse(0);
      records.add(isOld ? Version1Log.migrate(decoded) : decoded);
    }
    List<LogRecord> implied =
        log.recordsOfVersion1().isPresent() ? List.of(Version1Log.disks(config)) : List.of();
    boolean hasTags = config.tags() && implied.isEmpty() && !Version1Log.beganCluster(records);
    Wal wal = Wal.begin(disk, identity, log, Wal.SEGMENT_BYTES, config.format(), policies.log());
    LOG.info(
        "recovered {} records in {} segments, incarnation {}, format {}",
        records.size(),
        log.segments() - log.oldest() + 1,
        wal.incarnation(),
        config.format().wire());
    return new NodeRecovery(wal, log.skipped(), implied, records, hasTags);
  }

  private static void close(Disk disk) {
    try {
      disk.close();
    } catch (IOException e) {
      LOG.warn("cannot close the disk: {}", e.getMessage());
    }
  }
}
