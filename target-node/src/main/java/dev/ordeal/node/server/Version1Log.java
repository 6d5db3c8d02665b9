package dev.ordeal.node.server;

import dev.ordeal.node.config.NodeConfig;
import dev.ordeal.node.paxos.Entry;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.store.Command;
import java.util.List;

/**
 * Gives a log of version 1 its meaning for today's node.
 *
 * <p>Nothing is rewritten, so a crash cannot leave a log half migrated. Every start derives the
 * same from the old segments, until a snapshot has stored it all and deletes them.
 */
final class Version1Log {

  private Version1Log() {}

  /**
   * The record about disks, which version 1 lacks. The node has voted, and any other founder may
   * have, so a founder that comes with an empty disk has lost its data.
   */
  static LogRecord.Disks disks(NodeConfig config) {
    List<LogRecord.KnownDisk> others =
        config.founders().stream()
            .filter(each -> !each.equals(config.node()))
            .map(each -> new LogRecord.KnownDisk(each, LogRecord.Disks.OF_VERSION_1))
            .toList();
    return new LogRecord.Disks(LogRecord.Disks.OF_VERSION_1, true, others, List.of(), List.of());
  }

  /**
   * Whether the records show that the cluster began with version 1, which placed each key by its
   * whole name. Every snapshot keeps the record about disks, so this never changes.
   */
  static boolean beganCluster(List<LogRecord> records) {
    return records.stream()
        .anyMatch(each ->
            each instanceof LogRecord.Disks disks
                && (disks.own() == LogRecord.Disks.OF_VERSION_1
                    || disks.known().stream()
                        .anyMatch(known -> known.disk() == LogRecord.Disks.OF_VERSION_1)));
  }

  /** Keeps the clients of a record apart from sessions, which version 1 did not have. */
  static LogRecord migrate(LogRecord record) {
    if (record instanceof LogRecord.Accepted accepted) {
      return new LogRecord.Accepted(
          accepted.group(), accepted.slot(), accepted.ballot(), migrate(accepted.entry()));
    }
    if (record instanceof LogRecord.Learned learned) {
      return new LogRecord.Learned(learned.group(), learned.slot(), migrate(learned.entry()));
    }
    return record;
  }

  private static Entry migrate(Entry entry) {
    if (entry instanceof Entry.Apply apply) {
      Command command = apply.command();
      return new Entry.Apply(
          new Command(
              command.id().map(id -> KeyValueRequest.idOfClient(id.client(), id.number())),
              command.op()));
    }
    return entry;
  }
}
