package dev.ordeal.node.server;

import dev.ordeal.node.wire.MalformedException;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A frame between two nodes: length u32, crc32c u32, type u8, payload. Length and checksum cover
 * type and payload.
 *
 * <p>The checksum detects bytes that proxies or fault injectors have changed. TCP's own checksum
 * does not, because each of them computes it anew.
 */
public final class PeerFrame {

  /** Opens a connection; carries a {@link Handshake}. */
  static final int HELLO = 1;

  /** Accepts a connection; carries the listener's {@link PeerProof}. */
  static final int WELCOME = 2;

  /** Refuses a connection; carries the reason. */
  static final int REFUSAL = 3;

  /** Carries one or more messages of the protocol. */
  public static final int MESSAGES = 4;

  /** Asks for a {@link #PONG}; no payload. */
  static final int PING = 5;

  /** Answers a {@link #PING}; no payload. */
  static final int PONG = 6;

  /** Answers a {@link #HELLO}; carries the listener's {@link Handshake}. */
  static final int CHALLENGE = 7;

  /** Answers a {@link #CHALLENGE}; carries the caller's {@link PeerProof}. */
  static final int PROOF = 8;

  /** Refuses an earlier incarnation; carries the latest one and a {@link PeerProof} of it. */
  static final int OUTDATED = 9;

  /** The bytes before the type. */
  static final int PREFIX_BYTES = 8;

  /** Far above the largest real frame, so that a damaged length cannot exhaust the memory. */
  static final int BODY_BYTES_MAX = 8 << 20;

  /** The largest frame before a connection is accepted. */
  static final int HANDSHAKE_BYTES_MAX = 1024;

  private final byte[] body;

  private PeerFrame(byte[] body) {
    this.body = body;
  }

  /** Encodes a frame. */
  public static byte[] encode(int type, byte[] payload) {
    ByteBuffer bytes = ByteBuffer.allocate(PREFIX_BYTES + 1 + payload.length);
    bytes.position(PREFIX_BYTES);
    bytes.put((byte) type).put(payload);
    bytes.putInt(0, 1 + payload.length);
    bytes.putInt(Integer.BYTES, crc(bytes.array(), PREFIX_BYTES, 1 + payload.length));
    return bytes.array();
  }

  /**
   * Reads a frame; blocks until it is complete.
   *
   * @param bytesMax the largest body to accept
   * @throws MalformedException if the bytes are not a frame
   */
  static PeerFrame read(DataInputStream in, int bytesMax) throws IOException {
    int length = checkedLength(in.readInt(), bytesMax);
    int crc = in.readInt();
    byte[] body = new byte[length];
    in.readFully(body);
    return checked(body, crc);
  }

  /**
   * Takes a frame from a buffer. Returns null and takes nothing if the frame is incomplete.
   *
   * @throws MalformedException if the bytes are not a frame
   */
  public static PeerFrame poll(ByteBuffer in) throws MalformedException {
    if (in.remaining() < PREFIX_BYTES) {
      return null;
    }
    int length = checkedLength(in.getInt(in.position()), BODY_BYTES_MAX);
    if (in.remaining() < PREFIX_BYTES + length) {
      return null;
    }
    in.getInt();
    int crc = in.getInt();
    byte[] body = new byte[length];
    in.get(body);
    return checked(body, crc);
  }

  /** One of the constants of this class, or an unknown type. */
  int type() {
    return body[0];
  }

  /** The bytes after the type. */
  public byte[] payload() {
    byte[] payload = new byte[body.length - 1];
    System.arraycopy(body, 1, payload, 0, payload.length);
    return payload;
  }

  private static int checkedLength(int length, int bytesMax) throws MalformedException {
    if (length < 1 || length > bytesMax) {
      throw new MalformedException(
          "malformed peer frame: expected a length of 1 to " + bytesMax + ", found " + length);
    }
    return length;
  }

  private static PeerFrame checked(byte[] body, int crc) throws MalformedException {
    if (crc(body, 0, body.length) != crc) {
      throw new MalformedException("malformed peer frame: wrong checksum");
    }
    return new PeerFrame(body);
  }

  private static int crc(byte[] bytes, int offset, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, offset, length);
    return (int) crc.getValue();
  }
}
