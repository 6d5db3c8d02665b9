package dev.ordeal.simulator.linux.ptrace;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/** Builds and reads the bytes of C structures. */
public final class Struct {
  private static final char UNDECODABLE = '\ufffd';
  private static final int ESCAPES = Character.MIN_LOW_SURROGATE;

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

  /** Returns the bytes of a text, with a zero at its end. */
  public static byte[] text(String text) {
    return encode(text + '\0');
  }

  /** Reads UTF-8. Each byte that is none becomes a lone surrogate, so that no name is lost. */
  public static String decode(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    if (text.indexOf(UNDECODABLE) < 0) {
      return text;
    }
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    while (decoder.decode(in, out, true).isError()) {
      out.put((char) (ESCAPES + Byte.toUnsignedInt(in.get())));
    }
    return out.flip().toString();
  }

  /** Undoes {@link #decode}. */
  public static byte[] encode(String text) {
    byte[] plain = text.getBytes(StandardCharsets.UTF_8);
    if (text.equals(new String(plain, StandardCharsets.UTF_8))) {
      return plain;
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int each : text.codePoints().toArray()) {
      if (each >= ESCAPES && each <= ESCAPES + 0xff) {
        bytes.write(each - ESCAPES);
      } else {
        bytes.writeBytes(Character.toString(each).getBytes(StandardCharsets.UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  /** Returns a text with one character for each of its bytes. */
  public static String asBytes(String text) {
    return new String(encode(text), StandardCharsets.ISO_8859_1);
  }

  /** Returns a text without the lone surrogates of {@link #decode}, for logs and events. */
  public static String printable(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  /** Returns the bytes of a structure from this class. */
  @SuppressWarnings("ByteBufferBackingArray") // Each wraps a whole array.
  public static byte[] bytes(ByteBuffer struct) {
    return struct.array();
  }
}
