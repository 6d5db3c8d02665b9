package dev.ordeal.simulator.linux.ptrace;

import java.nio.ByteBuffer;
import java.util.function.Supplier;

/** The way to the real kernel. */
public interface NativeAccess {
  /** Makes a system call; returns its result, or the negated error number. */
  long call(Sys call, long a, long b, long c, long d, long e, long f);

  /** The same for a call with at most four arguments. */
  default long call(Sys call, long a, long b, long c, long d) {
    return call(call, a, b, c, d, 0, 0);
  }

  /**
   * Calls a function of the C library that takes numbers and addresses, and returns an {@code int}.
   */
  int callFunction(String name, long... arguments);

  /** Does work in the thread that traces, if the caller is another one. */
  default <T> T inTracer(Supplier<T> work) {
    return work.get();
  }

  /** Returns memory of this process as a buffer. */
  ByteBuffer view(long address, int length);
}
