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
import dev.ordeal.node.wire.LogRecordCodec;
import dev.ordeal.node.wire.MalformedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The result of a node's recovery: its log, ready for appends, and the records read from it.
 *
 * @param skipped the number of older records that are no longer needed
 */
record NodeRecovery(Wal wal, long skipped, List<LogRecord> records) {

  private static final Logger LOG = LoggerFactory.getLogger(NodeRecovery.class);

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
      records.add(LogRecordCodec.decode(record.bytes(), record.format()));
    }
    Wal wal = Wal.begin(disk, identity, log, Wal.SEGMENT_BYTES, config.format(), policies.log());
    LOG.info(
        "recovered {} records in {} segments, incarnation {}, format {}",
        records.size(),
        log.segments() - log.oldest() + 1,
        wal.incarnation(),
        config.format().wire());
    return new NodeRecovery(wal, log.skipped(), records);
  }

  private static void close(Disk disk) {
    try {
      disk.close();
    } catch (IOException e) {
      LOG.warn("cannot close the disk: {}", e.getMessage());
    }
  }
}
