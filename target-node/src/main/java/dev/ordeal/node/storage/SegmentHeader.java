package dev.ordeal.node.storage;

import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.storage.RecoveryRule.Evidence;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.zip.CRC32C;

/**
 * The first sector of a segment: the owner of the log, and the place of the segment in it.
 *
 * <p>Content, before {@link Sectors} marks it (big-endian):
 *
 * <pre>
 *   | magic u64 | version u16 | number u64 | incarnation u64 | first frame u64 | chain crc u32 |
 *   | oldest u64 | first record u64 |
 *   | cluster: length u16, UTF-8 | node: length u16, UTF-8 | zeroes ... | header crc u32 |
 * </pre>
 *
 * Version 1 lacks {@code oldest} and {@code first record}, because it dropped no segments. Every
 * later version must keep the magic, the version and the header crc in their places, so that older
 * programs can tell it from damage.
 *
 * @param version the version of the segment
 * @param number the number of the segment, from 1
 * @param incarnation the incarnation of the node, which grows with every start; each begins a
 *     segment
 * @param firstFrame the number of the first frame in the segment
 * @param chain the chain crc of the frame before it; 0 if there is none
 * @param oldest the number of the oldest segment that was still needed when this one began
 * @param firstRecord the number of records before this segment, including those in dropped segments
 */
record SegmentHeader(
    int version,
    LogIdentity identity,
    long number,
    long incarnation,
    long firstFrame,
    int chain,
    long oldest,
    long firstRecord) {

  /** The first version, which is only read. Its records are a subset of those of version 2. */
  static final int FIRST_VERSION = 1;

  /** Spells "ORDEALOG". */
  private static final long MAGIC = 0x4F524445414C4F47L;

  private static final int CRC_AT = Sectors.CONTENT_BYTES - Integer.BYTES;

  /** The finding in the first sector of a file, with the header if it is sound. */
  record FoundHeader(Evidence evidence, Optional<SegmentHeader> header) {

    static FoundHeader nothing(Evidence evidence) {
      return new FoundHeader(evidence, Optional.empty());
    }
  }

  /** The format of the records in the segment. */
  FormatVersion format() {
    return formatOf(version).orElseThrow();
  }

  private static Optional<FormatVersion> formatOf(int version) {
    return version == FIRST_VERSION ? Optional.of(FormatVersion.V3) : FormatVersion.ofLog(version);
  }

  /** Names the version of a file whose header is sound, and the versions that can be read. */
  static String versions(byte[] file) {
    StringJoiner readable = new StringJoiner(", ").add(Integer.toString(FIRST_VERSION));
    for (FormatVersion each : FormatVersion.values()) {
      readable.add(Integer.toString(each.log()));
    }
    int found = ByteBuffer.wrap(Sectors.read(file, 0, 1)).getChar(Long.BYTES);
    return "found version " + found + "; readable versions: " + readable;
  }

  /** Encodes the header as one sector. */
  byte[] encode() {
    byte[] sector = Sectors.roomFor(Sectors.CONTENT_BYTES);
    ByteBuffer buffer = Sectors.contentOf(sector);
    buffer.putLong(MAGIC).putShort((short) version);
    buffer.putLong(number).putLong(incarnation).putLong(firstFrame).putInt(chain);
    buffer.putLong(oldest).putLong(firstRecord);
    putName(buffer, identity.cluster());
    putName(buffer, identity.node());
    buffer.putInt(CRC_AT, crc(Sectors.contentOf(sector)));
    Sectors.mark(sector, Sectors.HEADER);
    return sector;
  }

  /** Examines the first sector of a file, except for the owner and the place in the log. */
  static FoundHeader find(byte[] file) {
    if (file.length == 0) {
      return FoundHeader.nothing(Evidence.NOTHING);
    }
    if (file.length < Disk.SECTOR_BYTES) {
      return FoundHeader.nothing(Evidence.SHORT);
    }
    if (Sectors.anyZeroed(file, 0, 1)) {
      return FoundHeader.nothing(Evidence.ZEROED);
    }
    byte[] content = Sectors.read(file, 0, 1);
    ByteBuffer buffer = ByteBuffer.wrap(content);
    boolean sound =
        Sectors.marked(file, 0, 1, Sectors.HEADER)
            && buffer.getInt(CRC_AT) == crc(ByteBuffer.wrap(content));
    if (!sound || buffer.getLong() != MAGIC) {
      return FoundHeader.nothing(Evidence.CORRUPT);
    }
    int version = buffer.getChar();
    if (formatOf(version).isEmpty()) {
      return FoundHeader.nothing(Evidence.VERSION);
    }
    long number = buffer.getLong();
    long incarnation = buffer.getLong();
    long firstFrame = buffer.getLong();
    int chain = buffer.getInt();
    long oldest = version == FIRST_VERSION ? 1 : buffer.getLong();
    long firstRecord = version == FIRST_VERSION ? 0 : buffer.getLong();
    String cluster = name(buffer);
    String node = name(buffer);
    return new FoundHeader(
        Evidence.SOUND,
        Optional.of(
            new SegmentHeader(
                version,
                new LogIdentity(cluster, node),
                number,
                incarnation,
                firstFrame,
                chain,
                oldest,
                firstRecord)));
  }

  private static void putName(ByteBuffer buffer, String name) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    buffer.putShort((short) bytes.length).put(bytes);
  }

  private static String name(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.getShort()];
    buffer.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static int crc(ByteBuffer content) {
    CRC32C crc = new CRC32C();
    crc.update(content.slice(0, CRC_AT));
    return (int) crc.getValue();
  }
}
