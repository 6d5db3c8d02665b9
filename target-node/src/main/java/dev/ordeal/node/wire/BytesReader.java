package dev.ordeal.node.wire;

import dev.ordeal.node.format.FormatVersion;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the format of {@link BytesWriter} and rejects anything else.
 *
 * <p>Every length is compared with the remaining bytes before memory is allocated, so malformed
 * bytes cannot exhaust it.
 */
public final class BytesReader {

  /** Reads one value. */
  public interface ValueReader<T> {
    /** Reads the value at the current position. */
    T from(BytesReader in) throws MalformedException;
  }

  /** No cluster can count this far, and sums of such numbers do not overflow. */
  public static final long NUMBER_MAX = 1L << 48;

  private static final int ROOM_AT_FIRST = 4;

  private static final char REPLACEMENT = 0xFFFD;

  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final byte[] bytes;
  private final String what;
  private final FormatVersion format;
  private final StringInterner texts;
  private int at;

  /** Reads {@code bytes}; error messages call them {@code what}. */
  public BytesReader(byte[] bytes, String what) {
    this(bytes, what, FormatVersion.CURRENT, StringInterner.NONE);
  }

  /** Reads {@code bytes} in the format of this version, and interns their strings. */
  BytesReader(byte[] bytes, String what, FormatVersion format, StringInterner texts) {
    this.bytes = bytes;
    this.what = what;
    this.format = format;
    this.texts = texts;
  }

  FormatVersion format() {
    return format;
  }

  /** Reads one byte, 0 to 255. */
  public int u8() throws MalformedException {
    need(1, "a byte");
    return bytes[at++] & 0xff;
  }

  /** Reads one byte, 0 for false or 1 for true. */
  public boolean flag() throws MalformedException {
    int flag = u8();
    if (flag > 1) {
      throw malformed("a flag 0 or 1", Integer.toString(flag));
    }
    return flag == 1;
  }

  /** Reads four bytes. */
  public int i32() throws MalformedException {
    need(Integer.BYTES, "four bytes");
    int value = (int) INTS.get(bytes, at);
    at += Integer.BYTES;
    return value;
  }

  /** Skips four bytes if they have this value; returns whether they do. */
  boolean skip(int value) {
    boolean isNext = left() >= Integer.BYTES && (int) INTS.get(bytes, at) == value;
    at += isNext ? Integer.BYTES : 0;
    return isNext;
  }

  /** Reads eight bytes. */
  public long i64() throws MalformedException {
    need(Long.BYTES, "eight bytes");
    long value = (long) LONGS.get(bytes, at);
    at += Long.BYTES;
    return value;
  }

  /**
   * Reads a number from 0 to {@link #NUMBER_MAX}: a slot, round, incarnation, counter or duration.
   */
  public long number() throws MalformedException {
    long number = i64();
    if (number < 0 || number > NUMBER_MAX) {
      throw malformed("a number from 0 to " + NUMBER_MAX, Long.toString(number));
    }
    return number;
  }

  /** Reads a string, which must be valid UTF-8. */
  public String text() throws MalformedException {
    int length = count("text");
    String known = texts.ascii(bytes, at, length);
    if (known != null) {
      at += length;
      return known;
    }
    String text = new String(bytes, at, length, StandardCharsets.UTF_8);
    // The constructor is fast, but it replaces malformed bytes instead of reporting them.
    if (text.indexOf(REPLACEMENT) >= 0) {
      try {
        StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, at, length));
      } catch (CharacterCodingException e) {
        throw malformed("UTF-8 text", "other bytes");
      }
    }
    at += length;
    return text;
  }

  /** Reads a presence byte, and the value if it is present. */
  public <T> Optional<T> optional(ValueReader<T> read) throws MalformedException {
    int present = u8();
    if (present > 1) {
      throw malformed("a presence byte 0 or 1", Integer.toString(present));
    }
    return present == 1 ? Optional.of(read.from(this)) : Optional.empty();
  }

  /** Reads a count and the elements; each element must take at least one byte. */
  public <T> List<T> list(ValueReader<T> read) throws MalformedException {
    int count = count("elements");
    if (count == 0) {
      return List.of();
    }
    if (count == 1) {
      return List.of(read.from(this));
    }
    List<T> values = new ArrayList<>(Math.min(count, ROOM_AT_FIRST));
    for (int i = 0; i < count; i++) {
      values.add(read.from(this));
    }
    return values;
  }

  /** Whether all bytes have been read. */
  public boolean isAtEnd() {
    return at == bytes.length;
  }

  /** Requires that all bytes have been read. */
  public void end() throws MalformedException {
    if (!isAtEnd()) {
      throw malformed("the end", left() + " more bytes");
    }
  }

  /** Creates an exception that names the current position. */
  public MalformedException malformed(String expected, String found) {
    return new MalformedException(
        "malformed " + what + " at byte " + at + ": expected " + expected + ", found " + found);
  }

  private int count(String of) throws MalformedException {
    int count = i32();
    if (count < 0 || count > left()) {
      throw malformed("at most " + left() + " for the length of " + of, Integer.toString(count));
    }
    return count;
  }

  private void need(int length, String expected) throws MalformedException {
    if (left() < length) {
      throw malformed(expected, "only " + left() + " left");
    }
  }

  private int left() {
    return bytes.length - at;
  }
}
