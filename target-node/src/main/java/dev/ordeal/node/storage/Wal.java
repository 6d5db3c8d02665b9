package dev.ordeal.node.storage;

import dev.ordeal.node.format.FormatVersion;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The write-ahead log of a node.
 *
 * <p>It writes one frame at a time, so a power loss can only damage the last frame. Every start of
 * the node begins a new segment, whose header holds the number of the incarnation.
 *
 * <p>After a failed write or force the log accepts nothing more, because a second force may report
 * success for bytes that the kernel has dropped (Rebello et al., Can Applications Recover from
 * fsync Failures, ATC 2020).
 *
 * <p>Not thread-safe.
 */
public final class Wal implements Closeable {

  /** The default size after which a new segment begins, in bytes. */
  public static final int SEGMENT_BYTES = 16 << 20;

  private final Disk disk;
  private final LogIdentity identity;
  private final FormatVersion format;
  private final int segmentBytes;
  private final LogRules rules;
  private final long incarnation;
  private final boolean isNew;
  private long oldest;
  private long segment;

  /** The highest mark in each segment of this process. */
  private final Map<Long, Long> marks = new TreeMap<>();

  /** The mark of the last {@link #dropBefore}. */
  private long droppedBefore;

  private long records;
  private long frame;
  private int chain;
  private String file = "";
  private long fileBytes;
  private boolean failed;

  private Wal(
      Disk disk,
      LogIdentity identity,
      RecoveredLog from,
      int segmentBytes,
      FormatVersion format,
      LogRules rules) {
    this.disk = disk;
    this.identity = identity;
    this.format = format;
    this.segmentBytes = segmentBytes;
    this.rules = rules;
    this.incarnation = from.incarnation() + 1;
    this.isNew = from.segments() == 0;
    this.oldest = from.oldest();
    this.segment = from.segments();
    this.records = from.skipped() + from.records().size();
    this.frame = from.frames();
    this.chain = from.chain();
  }

  /**
   * Continues a recovered log with the next incarnation, which is durable on return.
   *
   * @param segmentBytes the size after which a new segment begins
   * @throws IOException if the disk failed
   */
  public static Wal begin(Disk disk, LogIdentity identity, RecoveredLog from, int segmentBytes)
      throws IOException {
    return begin(disk, identity, from, segmentBytes, FormatVersion.CURRENT, LogRules.CORRECT);
  }

  /**
   * Continues a recovered log with other rules.
   *
   * @param format the version in which the caller encodes its records
   */
  public static Wal begin(
      Disk disk,
      LogIdentity identity,
      RecoveredLog from,
      int segmentBytes,
      FormatVersion format,
      LogRules rules)
      throws IOException {
    Wal wal = new Wal(disk, identity, from, segmentBytes, format, rules);
    wal.beginSegment();
    return wal;
  }

  /**
   * Writes a group of records as one frame; they are durable on return.
   *
   * @throws IOException if the disk failed; the log then accepts nothing more
   * @throws IllegalStateException if an earlier append failed
   */
  public void append(List<byte[]> group) throws IOException {
    if (failed) {
      throw new IllegalStateException("the log failed before and takes no more records");
    }
    byte[] bytes = Frames.encode(frame + 1, chain, group);
    failed = true;
    if (fileBytes >= segmentBytes) {
      beginSegment();
    }
    disk.append(file, bytes);
    rules.makeDurable(disk, file);
    failed = false;
    frame++;
    chain = Frames.chain(bytes);
    fileBytes += bytes.length;
    records += group.size();
  }

  /** Marks the records written so far, for {@link #dropBefore}. Marks must not go down. */
  public void mark(long mark) {
    marks.put(segment, mark);
  }

  /**
   * Deletes the segments that only hold records of lower marks, or of earlier processes. Does
   * nothing if the mark is not higher than that of the last call.
   *
   * @throws IOException if the disk failed; the log then accepts nothing more
   */
  public void dropBefore(long mark) throws IOException {
    if (mark <= droppedBefore) {
      return;
    }
    droppedBefore = mark;
    long needed = oldest;
    while (needed < segment && marks.getOrDefault(needed, 0L) < mark) {
      needed++;
    }
    if (needed == oldest) {
      return;
    }
    failed = true;
    long dropped = oldest;
    oldest = needed;
    // Its header names the oldest needed segment, so that recovery does not look for the others.
    beginSegment();
    for (; dropped < oldest; dropped++) {
      marks.remove(dropped);
      disk.delete(WalRecovery.segmentName(dropped));
    }
    failed = false;
  }

  /** The incarnation of the node: a number that grows with every start. */
  public long incarnation() {
    return incarnation;
  }

  /** Whether the disk was empty when the log was begun. */
  public boolean isNew() {
    return isNew;
  }

  /** Closes the disk. */
  @Override
  public void close() throws IOException {
    disk.close();
  }

  private void beginSegment() throws IOException {
    SegmentHeader header =
        new SegmentHeader(
            format.log(), identity, segment + 1, incarnation, frame + 1, chain, oldest, records);
    file = WalRecovery.segmentName(segment + 1);
    byte[] bytes = header.encode();
    disk.append(file, bytes);
    rules.makeDurable(disk, file);
    // Otherwise a power loss could remove the file together with acknowledged frames.
    rules.makeNamesDurable(disk);
    segment++;
    fileBytes = bytes.length;
  }
}
