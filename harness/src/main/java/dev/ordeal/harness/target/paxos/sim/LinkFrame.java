package dev.ordeal.harness.target.paxos.sim;

import dev.ordeal.node.format.FormatVersion;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A frame between simulated nodes: crc32c u32 of the rest, kind u8, format version u8, incarnation
 * of the sender u64, expected incarnation of the receiver u64, payload.
 */
final class LinkFrame {

  /** Opens a link, like the first frame of a connection. */
  static final int HELLO = 1;

  /** Accepts a link; its sender is the current incarnation. */
  static final int WELCOME = 2;

  /** The receiver of a frame no longer runs, like TCP's reset. */
  static final int RESET = 3;

  /** Carries one or more messages of the protocol. */
  static final int MESSAGES = 4;

  /** Refuses a link; its sender is the later incarnation of the receiver that the peer has seen. */
  static final int OUTDATED = 5;

  private static final int HEADER_BYTES = Integer.BYTES + 2 + 2 * Long.BYTES;
  private static final byte[] NOTHING = new byte[0];

  private final int kind;
  private final FormatVersion format;
  private final long sender;
  private final long receiver;
  private final byte[] bytes;

  private LinkFrame(int kind, FormatVersion format, long sender, long receiver, byte[] bytes) {
    this.kind = kind;
    this.format = format;
    this.sender = sender;
    this.receiver = receiver;
    this.bytes = bytes;
  }

  /** Encodes a frame without a payload. */
  static byte[] encode(int kind, FormatVersion format, long sender, long receiver) {
    return encode(kind, format, sender, receiver, NOTHING);
  }

  /** Encodes a frame; {@code receiver} is 0 if the sender does not know it. */
  static byte[] encode(int kind, FormatVersion format, long sender, long receiver, byte[] payload) {
    ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + payload.length);
    bytes
        .putInt(0)
        .put((byte) kind)
        .put((byte) format.wire())
        .putLong(sender)
        .putLong(receiver)
        .put(payload);
    bytes.putInt(0, crc(bytes.array()));
    return bytes.array();
  }

  /** Decodes a frame; returns null if it is corrupt. */
  static LinkFrame decode(byte[] bytes) {
    if (bytes.length < HEADER_BYTES) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(bytes);
    if (in.getInt() != crc(bytes)) {
      return null;
    }
    int kind = in.get();
    FormatVersion format = FormatVersion.ofWire(in.get()).orElseThrow();
    return new LinkFrame(kind, format, in.getLong(), in.getLong(), bytes);
  }

  /** One of the constants of this class. */
  int kind() {
    return kind;
  }

  /** The version in which the messages are encoded. */
  FormatVersion format() {
    return format;
  }

  /** The incarnation of the sender. */
  long sender() {
    return sender;
  }

  /** The incarnation that it was sent to; 0 if the sender did not know it. */
  long receiver() {
    return receiver;
  }

  /** The encoded messages; empty in other kinds of frames. */
  byte[] payload() {
    return Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length);
  }

  private static int crc(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, Integer.BYTES, bytes.length - Integer.BYTES);
    return (int) crc.getValue();
  }
}
