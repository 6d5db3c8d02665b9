package dev.ordeal.history.text;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** The bytes of a file, gzipped or not. They end, rather than fail, where gzip breaks off. */
final class Unpacked extends InputStream {
  private static final byte[] GZIP = {0x1f, (byte) 0x8b};

  private final InputStream in;
  private boolean cutOff;

  Unpacked(InputStream file) throws IOException {
    PushbackInputStream raw = new PushbackInputStream(file, GZIP.length);
    byte[] first = raw.readNBytes(GZIP.length);
    raw.unread(first);
    InputStream opened = raw;
    try {
      opened = Arrays.equals(first, GZIP) ? new Members(raw) : raw;
    } catch (EOFException e) {
      cutOff = true;
    }
    in = opened;
  }

  /** Returns whether a compressed stream ended before its end mark. */
  boolean cutOff() {
    return cutOff;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    try {
      return cutOff ? -1 : in.read(bytes, from, length);
    } catch (EOFException e) {
      cutOff = true;
      return -1;
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  /**
   * Reads all compressed data, one member after the other, and refuses what follows but is none:
   * without that it would be passed over in silence.
   */
  private static final class Members extends GZIPInputStream {
    private static final int BUFFER_BYTES = 1 << 12;
    private static final int TRAILER_BYTES = 8;

    private long packed;
    private long unpacked;

    /** The JDK's read calls itself after each member. */
    private int depth;

    Members(InputStream raw) throws IOException {
      super(raw, BUFFER_BYTES);
    }

    @Override
    protected void fill() throws IOException {
      super.fill();
      packed += len;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      if (++depth > Limits.DEPTH) {
        throw new ZipException(
            "more than " + Limits.DEPTH + " compressed parts in a row are empty");
      }
      int read = super.read(bytes, from, length);
      if (read < 0 && (inf.getRemaining() > TRAILER_BYTES || in.available() > 0)) {
        throw new ZipException("there is more behind the compressed data, and it is none itself");
      }
      unpacked += --depth == 0 ? read : 0;
      if (unpacked > Limits.UNPACKED_BYTES && unpacked > packed * Limits.UNPACKED_RATIO) {
        throw new ZipException(
            "it unpacks to more than "
                + Limits.UNPACKED_RATIO
                + " times its size; if that is right, unpack it first");
      }
      return read;
    }
  }
}
