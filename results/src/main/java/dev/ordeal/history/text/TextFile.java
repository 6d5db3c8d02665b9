package dev.ordeal.history.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * The text of a file as UTF-8, however it was saved: gzipped or not, as UTF-8, UTF-16 or UTF-32,
 * with or without a byte order mark. If its lines end with carriage returns alone, these become
 * line feeds.
 *
 * <p>Bytes that are no text are a {@link TextException}, since replacing them would make different
 * values equal. Only a last character that was cut off is passed on as it is.
 */
public final class TextFile extends InputStream {
  private static final int CHUNK_BYTES = 1 << 16;

  private final Unpacked in;
  private final BooleanSupplier timeIsUp;
  private final ByteBuffer raw = ByteBuffer.allocate(CHUNK_BYTES);
  private final CharsetDecoder decoder;
  private final boolean utf8;
  private final boolean returnsEndLines;
  private final String head;

  private ByteBuffer text;
  private long linesDecoded;
  private byte last;

  private long recordLine;
  private long recordBytesLeft = Long.MAX_VALUE;

  private TextFile(Unpacked in, BooleanSupplier timeIsUp) throws IOException {
    this.in = in;
    this.timeIsUp = timeIsUp;
    raw.limit(in.readNBytes(raw.array(), 0, CHUNK_BYTES));
    decoder = Encodings.of(raw).newDecoder();
    utf8 = decoder.charset().equals(UTF_8);
    head = new String(raw.array(), raw.position(), raw.remaining(), decoder.charset());
    int feed = head.indexOf('\n');
    int carriageReturn = head.indexOf('\r');
    returnsEndLines = carriageReturn >= 0 && (feed < 0 || carriageReturn + 1 < feed);
    text = decoded();
  }

  /**
   * Opens a file.
   *
   * @param timeIsUp asked now and then; if so, reading ends with an {@link InterruptedIOException}
   */
  public static TextFile open(Path file, BooleanSupplier timeIsUp) throws IOException {
    InputStream raw = Files.newInputStream(file);
    try {
      return new TextFile(new Unpacked(raw), timeIsUp);
    } catch (IOException | RuntimeException e) {
      raw.close();
      throw e;
    }
  }

  /** Returns the whole text of a file, which may have this many bytes. */
  public static String readWhole(Path file, int mostBytes) throws IOException {
    try (TextFile text = open(file, () -> false)) {
      byte[] bytes = text.readNBytes(mostBytes + 1);
      if (bytes.length > mostBytes) {
        throw new IOException("it is larger than " + (mostBytes >> 20) + " MiB");
      }
      if (text.cutOff()) {
        throw new IOException("the compressed file ends early");
      }
      try {
        return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      } catch (CharacterCodingException e) {
        throw text.malformed();
      }
    }
  }

  /** Returns the beginning of the text, which may end within a line. */
  public String head() {
    return returnsEndLines ? head.replace('\r', '\n') : head;
  }

  /** Returns whether a compressed file ended before its end mark. */
  public boolean cutOff() {
    return in.cutOff();
  }

  /** Returns whether the text, once it is read, ends with a line break. */
  public boolean endsWithLineBreak() {
    return last == '\n' || last == '\r';
  }

  /** Limits what is read from here on to one record, for a parser that has no such limit. */
  public void beginRecord(long line) {
    recordLine = line;
    // Parsers read ahead.
    recordBytesLeft = Limits.RECORD_BYTES + CHUNK_BYTES;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    while (!text.hasRemaining() && length > 0) {
      if (!fill()) {
        return -1;
      }
    }
    int count = Math.min(length, text.remaining());
    text.get(bytes, from, count);
    last = count == 0 ? last : bytes[from + count - 1];
    recordBytesLeft -= count;
    if (recordBytesLeft < 0) {
      throw new TextException(
          recordLine,
          "the record is longer than "
              + (Limits.RECORD_BYTES >> 20)
              + " MiB; a quote or bracket may not be closed");
    }
    return count;
  }

  private boolean fill() throws IOException {
    raw.compact();
    int read = in.readNBytes(raw.array(), raw.position(), raw.remaining());
    raw.limit(raw.position() + read).rewind();
    if (read == 0) {
      if (raw.hasRemaining() && !utf8) {
        throw malformed();
      }
      text = rest();
      return text.hasRemaining();
    }
    if (timeIsUp.getAsBoolean()) {
      throw new InterruptedIOException("the time was up after " + linesDecoded + " lines");
    }
    text = decoded();
    return true;
  }

  /** Takes all whole characters from the bytes that were read. */
  private ByteBuffer decoded() throws TextException {
    if (utf8 && !returnsEndLines && countLinesOfAscii()) {
      return rest();
    }
    CharBuffer characters = CharBuffer.allocate(raw.remaining());
    boolean malformed = decoder.decode(raw, characters, false).isError();
    String chunk = characters.flip().toString();
    chunk = returnsEndLines ? chunk.replace('\r', '\n') : chunk;
    for (int at = chunk.indexOf('\n'); at >= 0; at = chunk.indexOf('\n', at + 1)) {
      linesDecoded++;
    }
    if (malformed) {
      throw malformed();
    }
    return ByteBuffer.wrap(chunk.getBytes(UTF_8));
  }

  /** Returns whether the bytes are ASCII, which needs no decoding; if so, counts their lines. */
  private boolean countLinesOfAscii() {
    byte[] bytes = raw.array();
    int end = raw.limit();
    int lines = 0;
    for (int i = raw.position(); i < end; i++) {
      if (bytes[i] <= '\n') {
        if (bytes[i] < 0) {
          return false;
        }
        lines += bytes[i] == '\n' ? 1 : 0;
      }
    }
    linesDecoded += lines;
    return true;
  }

  private ByteBuffer rest() {
    ByteBuffer rest = raw.slice();
    raw.position(raw.limit());
    return rest;
  }

  private TextException malformed() {
    return utf8 && head.indexOf(0) >= 0
        ? new TextException(1, "the file is binary, not text; only gzip is unpacked")
        : new TextException(
            linesDecoded + 1, "the text is not " + decoder.charset() + "; save the file as UTF-8");
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
