package dev.ordeal.simulator.linux.ptrace;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Memory that the tracer shares with all programs: the {@link Vdso}, the clock that it reads, and
 * room for arguments of system calls. One copy is enough, since one thread runs at a time.
 */
public final class SharedPages {
  /** Where programs see it. ThreadSanitizer accepts no mapping just below. */
  static final long BASE = 0x7e80_0000_0000L;

  static final int BYTES = 1 << 20;
  static final int MAP_SHARED = 1;

  /** A thread that only looks at the clock yields after so many looks. */
  public static final int MOST_LOOKS = 2_000;

  /** A look takes this much longer while more than {@link #MOST_LOOKS} are left. */
  static final int SLOW_LOOK_NANOS = 1_000;

  private static final int MONOTONIC = 0x1000;
  private static final int LOOKS_LEFT = MONOTONIC + 8;
  private static final int WALL_OFFSET = MONOTONIC + 16;
  private static final int SCRATCH = 0x2000;
  private static final int READ_AND_WRITE = 3;

  private final NativeAccess linux;
  private final MemoryFile memory;
  private final long address;
  private final ByteBuffer pages;
  private final String file;

  SharedPages(NativeAccess linux, MemoryFile memory, int lookNanos) {
    this.linux = linux;
    this.memory = memory;
    address =
        Ptrace.require(
            linux.call(Sys.MMAP, 0, BYTES, READ_AND_WRITE, MAP_SHARED, memory.descriptor(), 0),
            Sys.MMAP);
    pages = linux.view(address, BYTES).order(ByteOrder.LITTLE_ENDIAN).put(0, Vdso.image(lookNanos));
    file = memory.path();
  }

  /** Returns the path by which a program opens it. */
  String file() {
    return file;
  }

  /** Sets the clocks for the thread that runs next, which yields after so many looks at them. */
  public void setClocks(long monotonicNanos, long wallNanos, int looks) {
    pages
        .putLong(MONOTONIC, monotonicNanos)
        .putLong(LOOKS_LEFT, looks)
        .putLong(WALL_OFFSET, wallNanos - monotonicNanos);
  }

  /** Returns the monotonic time that the thread has seen last. */
  public long monotonicNanos() {
    return pages.getLong(MONOTONIC);
  }

  /**
   * Puts data into the room for arguments, where it stays until another thread runs; returns its
   * address for programs.
   */
  public long put(int offset, byte[] data) {
    pages.put(SCRATCH + offset, data);
    return BASE + SCRATCH + offset;
  }

  void close() {
    linux.call(Sys.MUNMAP, address, BYTES, 0, 0);
    memory.close();
  }
}
