package dev.ordeal.harness.environment.traced;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;

/** The memory of a traced process. Addresses that it does not have read as zeros. */
final class ProcessMemory implements Closeable {
  private static final int VDSO = 33;
  private static final int IGNORED = 1;
  private static final int RANDOM_BYTES = 25;
  private static final int TEXT_MAX = 64;

  private final FileChannel file;
  private final ByteBuffer two =
      ByteBuffer.allocateDirect(2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);

  /** Whether all threads of the process are about to end. */
  private boolean ending;

  ProcessMemory(int pid) {
    try {
      this.file =
          FileChannel.open(
              Path.of("/proc/" + pid + "/mem"), StandardOpenOption.READ, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open the memory of process " + pid, e);
    }
  }

  boolean isEnding() {
    return ending;
  }

  void markEnding(boolean nowEnding) {
    ending |= nowEnding;
  }

  private void read(long address) {
    two.clear().putLong(0, 0).putLong(Long.BYTES, 0);
    try {
      file.read(two, address);
    } catch (IOException e) {
      two.putLong(0, 0).putLong(Long.BYTES, 0); // The program gets the same error from the kernel.
    }
  }

  long readLong(long address) {
    read(address);
    return two.getLong(0);
  }

  /** Reads seconds and a smaller unit; returns nanoseconds. */
  long readTime(long address, long nanosPerUnit) {
    read(address);
    return two.getLong(0) * 1_000_000_000L + two.getLong(Long.BYTES) * nanosPerUnit;
  }

  void write(long address, long first, long second) {
    two.clear().putLong(0, first).putLong(Long.BYTES, second);
    put(address, two);
  }

  void write(long address, byte[] bytes) {
    put(address, ByteBuffer.wrap(bytes));
  }

  private void put(long address, ByteBuffer bytes) {
    try {
      file.write(bytes, address);
    } catch (IOException e) {
      // The address is invalid, and the kernel has told the program so.
    }
  }

  byte[] read(long address, int length) {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    try {
      int read = 0;
      while (bytes.hasRemaining() && read >= 0) {
        read = file.read(bytes, address + bytes.position());
      }
    } catch (IOException e) {
      // What could not be read stays zero.
    }
    return bytes.array();
  }

  /** Reads a short text that ends with a zero. */
  String readText(long address) {
    String text = new String(read(address, TEXT_MAX), StandardCharsets.ISO_8859_1);
    int end = text.indexOf('\0');
    return end < 0 ? text : text.substring(0, end);
  }

  /**
   * Prepares a new program: makes it ask the kernel for the time, and replaces its random bytes.
   *
   * @param stack where the stack pointer is before the first instruction
   */
  void prepareProgram(long stack, SplittableRandom random) {
    long address = stack + Long.BYTES * (readLong(stack) + 2);
    while (readLong(address) != 0) { // Skip the environment.
      address += Long.BYTES;
    }
    address += Long.BYTES;
    for (long type = readLong(address); type != 0; type = readLong(address)) {
      long value = readLong(address + Long.BYTES);
      if (type == VDSO) {
        write(address, IGNORED, value);
      } else if (type == RANDOM_BYTES) {
        write(value, random.nextLong(), random.nextLong());
      }
      address += 2 * Long.BYTES;
    }
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close the memory of a process", e);
    }
  }
}
