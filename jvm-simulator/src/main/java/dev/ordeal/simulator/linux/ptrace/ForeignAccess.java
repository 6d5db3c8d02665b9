package dev.ordeal.simulator.linux.ptrace;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Calls the C library. Threads must not use one instance at the same time. */
@SuppressWarnings("restricted")
public final class ForeignAccess implements NativeAccess {
  private static final int ARGUMENTS = 7;
  private static final MethodHandle SYSCALL =
      function("syscall", Linker.Option.captureCallState("errno"));

  /** Where this instance's calls leave {@code errno}. */
  private final ByteBuffer errno =
      ByteBuffer.allocateDirect(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);

  private final MemorySegment errnoSegment = MemorySegment.ofBuffer(errno);
  private final Map<String, MethodHandle> functions = new HashMap<>();

  @Override
  public long call(Sys call, long a, long b, long c, long d, long e, long f) {
    try {
      long result =
          (long) SYSCALL.invokeExact(errnoSegment, (long) call.number(), a, b, c, d, e, f);
      return result == -1 ? -errno.getInt(0) : result;
    } catch (Throwable thrown) {
      throw new IllegalStateException("cannot call " + call, thrown);
    }
  }

  @Override
  public int callFunction(String name, long... arguments) {
    MethodHandle function = functions.computeIfAbsent(name, ForeignAccess::function);
    long[] all = Arrays.copyOf(arguments, ARGUMENTS);
    try {
      return (int)
          (long) function.invokeExact(all[0], all[1], all[2], all[3], all[4], all[5], all[6]);
    } catch (Throwable thrown) {
      throw new IllegalStateException("cannot call " + name, thrown);
    }
  }

  @Override
  public ByteBuffer view(long address, int length) {
    return MemorySegment.ofAddress(address).reinterpret(length).asByteBuffer();
  }

  private static MethodHandle function(String name, Linker.Option... options) {
    MemoryLayout[] words = new MemoryLayout[ARGUMENTS];
    Arrays.fill(words, JAVA_LONG);
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_LONG, words), options);
  }
}
