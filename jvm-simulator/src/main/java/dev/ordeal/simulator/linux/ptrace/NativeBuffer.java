package dev.ordeal.simulator.linux.ptrace;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** A page of this process for the arguments of native calls. */
final class NativeBuffer {
  static final int BYTES = 4096;
  private static final int READ_AND_WRITE = 3;
  private static final int PRIVATE_AND_ANONYMOUS = 0x22;

  private final NativeAccess linux;
  private final long start;
  private final ByteBuffer page;

  NativeBuffer(NativeAccess linux) {
    this.linux = linux;
    start =
        Ptrace.require(
            linux.call(Sys.MMAP, 0, BYTES, READ_AND_WRITE, PRIVATE_AND_ANONYMOUS, -1, 0), Sys.MMAP);
    page = linux.view(start, BYTES).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Appends data, and returns its address. */
  long add(byte[] data) {
    long address = rest();
    page.put(data).put(new byte[Math.floorMod(-data.length, Long.BYTES)]);
    return address;
  }

  /** Returns the address of the unused part. */
  long rest() {
    return start + page.position();
  }

  int intAt(long address) {
    return page.getInt((int) (address - start));
  }

  long longAt(long address) {
    return page.getLong((int) (address - start));
  }

  void close() {
    linux.call(Sys.MUNMAP, start, BYTES, 0, 0);
  }
}
