package dev.ordeal.simulator;

import dev.ordeal.simulator.process.OutputFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The log file of a host's processes. It keeps their first and last bytes, and says how many are
 * left out between them. The last ones stay in memory until a flush, since simulated threads must
 * not do the work of cutting a file.
 */
final class LimitedLog {
  /** How many bytes it keeps of each end. */
  static final int KEPT_BYTES = 8 << 20;

  private final Path file;
  private final int kept;
  private long headBytes;
  private boolean headEndsLine = true;

  /** A ring; empty until the head is full. */
  private byte[] tail = {};

  private long tailBytes;
  private long savedTailBytes;

  LimitedLog(Path file, int kept) throws IOException {
    this.file = file;
    this.kept = kept;
    this.headBytes = Files.exists(file) ? Files.size(file) : 0;
  }

  Path file() {
    return file;
  }

  /** Opens it for the next process. Only others than simulated threads may flush or close that. */
  OutputStream open() throws IOException {
    OutputFile out = new OutputFile(file);
    return new OutputStream() {
      @Override
      public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] data, int from, int length) throws IOException {
        int fitting = (int) Math.max(0, Math.min(length, kept - headBytes));
        if (fitting > 0) {
          out.write(data, from, fitting);
          headBytes += fitting;
          headEndsLine = data[from + fitting - 1] == '\n';
        }
        addToTail(data, from + fitting, from + length);
      }

      @Override
      public void flush() throws IOException {
        saveTail();
      }

      @Override
      public void close() throws IOException {
        try (out) {
          saveTail();
        }
      }
    };
  }

  private void addToTail(byte[] data, int from, int end) {
    if (from < end && tail.length == 0) {
      tail = new byte[kept];
    }
    for (int next = from; next < end; ) {
      int at = (int) (tailBytes % kept);
      int length = Math.min(end - next, kept - at);
      System.arraycopy(data, next, tail, at, length);
      next += length;
      tailBytes += length;
    }
  }

  private void saveTail() throws IOException {
    if (savedTailBytes == tailBytes) {
      return;
    }
    long first = tailBytes <= kept ? 0 : lineAfter(tailBytes - kept);
    try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
      log.setLength(headBytes);
      log.seek(headBytes);
      if (first > 0) {
        String cut =
            "%sordeal: this log is too long, so %s bytes are left out here\n"
                .formatted(headEndsLine ? "" : "\n", first);
        log.write(cut.getBytes(StandardCharsets.US_ASCII));
      }
      int at = (int) (first % kept);
      int length = (int) (tailBytes - first);
      int untilWrap = Math.min(length, kept - at);
      log.write(tail, at, untilWrap);
      log.write(tail, 0, length - untilWrap);
    }
    savedTailBytes = tailBytes;
  }

  /** Returns where the next line begins; the same place if the tail has only one. */
  private long lineAfter(long place) {
    for (long each = place; each < tailBytes - 1; each++) {
      if (tail[(int) (each % kept)] == '\n') {
        return each + 1;
      }
    }
    return place;
  }
}
