package dev.ordeal.environments.docker.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Locale;

/**
 * Passes on the beginning and the end of a log. It cuts only between lines, since masking would not
 * recognize a part of a secret.
 */
final class BoundedLog extends OutputStream {
  /** How much of a log's beginning is kept, and again of its end. */
  static final int PART_BYTES = 8 << 20;

  private final OutputStream out;
  private final int part;
  private byte[] kept = new byte[0];
  private int length;
  private long dropped;

  BoundedLog(OutputStream out, int part) {
    this.out = out;
    this.part = part;
  }

  @Override
  public void write(int one) {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int count) {
    if (length + count > kept.length) {
      kept = Arrays.copyOf(kept, Math.max(length + count, Math.min(2 * kept.length, 4 * part)));
    }
    System.arraycopy(bytes, offset, kept, length, count);
    length += count;
    if (length > 3 * part) {
      dropMiddle();
    }
  }

  private void dropMiddle() {
    System.arraycopy(kept, length - part, kept, part, part);
    dropped += length - 2L * part;
    length = 2 * part;
  }

  @Override
  public void close() throws IOException {
    try (out) {
      if (length > 2 * part) {
        dropMiddle();
      }
      if (dropped == 0) {
        out.write(kept, 0, length);
        return;
      }
      int head = part;
      while (head > 0 && kept[head - 1] != '\n') {
        head--;
      }
      int tail = part + 1;
      while (tail < length && kept[tail - 1] != '\n') {
        tail++;
      }
      out.write(kept, 0, head);
      out.write(
          String.format(
                  Locale.ROOT,
                  "[Ordeal has left out %,d bytes of this log]\n",
                  dropped + tail - head)
              .getBytes(UTF_8));
      out.write(kept, tail, length - tail);
    }
  }
}
