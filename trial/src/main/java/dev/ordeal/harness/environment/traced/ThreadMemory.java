package dev.ordeal.harness.environment.traced;

import dev.ordeal.simulator.linux.ptrace.Ptrace;
import dev.ordeal.simulator.linux.ptrace.Struct;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The memory of a traced thread. A bad address reads as zeros, since the kernel tells the program
 * of it.
 */
record ThreadMemory(Ptrace ptrace, int thread) {
  private static final int TEXT_MAX = 64;

  private byte[] read(long address, int length) {
    byte[] bytes = new byte[length];
    ptrace.readMemory(thread, address, bytes);
    return bytes;
  }

  /** Reads seconds and a smaller unit; returns nanoseconds. */
  long readTime(long address, long nanosPerUnit) {
    ByteBuffer time = Struct.wrap(read(address, 2 * Long.BYTES));
    return time.getLong() * 1_000_000_000L + time.getLong() * nanosPerUnit;
  }

  /** Reads a short text that ends with a zero. */
  String readText(long address) {
    String text = new String(read(address, TEXT_MAX), StandardCharsets.ISO_8859_1);
    int end = text.indexOf('\0');
    return end < 0 ? text : text.substring(0, end);
  }

  void write(long address, byte[] bytes) {
    ptrace.writeMemory(thread, address, bytes);
  }
}
