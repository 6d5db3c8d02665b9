package dev.ordeal.simulator.linux.ptrace;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Builds and reads the bytes of C structures. */
public final class Struct {
  private Struct() {}

  /** Returns a structure of so many bytes, all zero. */
  public static ByteBuffer of(int bytes) {
    return wrap(new byte[bytes]);
  }

  /** Returns the bytes as a structure. */
  public static ByteBuffer wrap(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Returns a structure whose fields have 64 bits each. */
  public static byte[] longs(long... fields) {
    ByteBuffer all = of(fields.length * Long.BYTES);
    for (long field : fields) {
      all.putLong(field);
    }
    return bytes(all);
  }

  /** Returns a structure whose fields have 32 bits each. */
  public static byte[] ints(int... fields) {
    ByteBuffer all = of(fields.length * Integer.BYTES);
    all.asIntBuffer().put(fields);
    return bytes(all);
  }

  /** Returns a text in UTF-8, with a zero at its end. */
  public static byte[] text(String text) {
    return (text + '\0').getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the bytes of a structure from this class. */
  @SuppressWarnings("ByteBufferBackingArray") // Each wraps a whole array.
  public static byte[] bytes(ByteBuffer struct) {
    return struct.array();
  }
}
