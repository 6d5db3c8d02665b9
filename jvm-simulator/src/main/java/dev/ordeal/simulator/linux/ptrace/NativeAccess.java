package dev.ordeal.simulator.linux.ptrace;

import java.nio.ByteBuffer;

/** The way to the real kernel: {@code java.lang.foreign} on JDK 25, or a library on JDK 17. */
public interface NativeAccess {
  /** Makes a system call; returns its result, or the negated error number. */
  long call(Sys call, long a, long b, long c, long d, long e, long f);

  /** The same for a call with at most four arguments. */
  default long call(Sys call, long a, long b, long c, long d) {
    return call(call, a, b, c, d, 0, 0);
  }

  /** Returns memory of this process as a buffer. */
  ByteBuffer view(long address, int length);
}
