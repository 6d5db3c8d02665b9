package dev.ordeal.node.trace;

import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.wire.LogRecordCodec;
import java.util.List;
import java.util.zip.CRC32C;

/** A hash of log records, so that a restart need not write old records again. */
final class RecordsHash {
  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  private RecordsHash() {}

  /** The hash of these records as a format encodes them; 0 if there are none. */
  static long of(List<LogRecord> records, FormatVersion format) {
    long hash = 0;
    for (LogRecord each : records) {
      CRC32C crc = new CRC32C();
      crc.update(LogRecordCodec.encode(RecordJson.traced(each), format));
      hash = (hash ^ crc.getValue()) * MULTIPLIER + 1;
    }
    return hash;
  }
}
