package dev.ordeal.node.storage;

import java.util.List;
import java.util.OptionalInt;

/**
 * A log as recovery has read it, and the place where it continues.
 *
 * @param records the records of all segments that are needed, oldest first
 * @param skipped the number of records that were written before them and are no longer needed
 * @param oldest the number of the oldest needed segment, from 1
 * @param segments the number of the last segment; 0 if there is none
 * @param incarnation the incarnation of the last start; 0 for an empty log
 * @param frames the number of frames, which is also the number of the last one
 * @param chain the chain crc of the last frame; 0 if there is none
 * @param repairs descriptions of what recovery has cut or dropped; mostly empty
 * @param recordsOfVersion1 how many of the first records are in segments of version 1; empty if the
 *     log has no such segment
 */
public record RecoveredLog(
    List<RecoveredRecord> records,
    long skipped,
    long oldest,
    long segments,
    long incarnation,
    long frames,
    int chain,
    List<String> repairs,
    OptionalInt recordsOfVersion1) {

  private static final long YEAR_2020_MILLIS = 1_577_836_800_000L;

  /** Takes copies of the lists. */
  public RecoveredLog {
    records = List.copyOf(records);
    repairs = List.copyOf(repairs);
  }

  /** A log without segments of version 1. */
  public RecoveredLog(
      List<RecoveredRecord> records,
      long skipped,
      long oldest,
      long segments,
      long incarnation,
      long frames,
      int chain,
      List<String> repairs) {
    this(
        records,
        skipped,
        oldest,
        segments,
        incarnation,
        frames,
        chain,
        repairs,
        OptionalInt.empty());
  }

  /**
   * The same log, with an incarnation that is not earlier than the time of day, in milliseconds
   * since 2020. So a node with a new disk has a later incarnation than with the old one, unless its
   * clock went back.
   *
   * @param wallMillis the time of day, in milliseconds since 1970
   */
  public RecoveredLog startedAt(long wallMillis) {
    return continuedAt(wallMillis - YEAR_2020_MILLIS + 1);
  }

  /** The same log, whose next incarnation is at least the given one. */
  public RecoveredLog continuedAt(long next) {
    long latest = Math.max(incarnation, next - 1);
    return new RecoveredLog(
        records, skipped, oldest, segments, latest, frames, chain, repairs, recordsOfVersion1);
  }
}
