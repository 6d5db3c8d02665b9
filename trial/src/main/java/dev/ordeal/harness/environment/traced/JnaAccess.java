package dev.ordeal.harness.environment.traced;

import com.sun.jna.Function;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import dev.ordeal.simulator.linux.ptrace.NativeAccess;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.nio.ByteBuffer;
import java.util.stream.LongStream;

/** Reaches the kernel through JNA, which works on JDK 17. */
final class JnaAccess implements NativeAccess {
  static {
    Native.register(JnaAccess.class, Platform.C_LIBRARY_NAME);
  }

  private static native long syscall(long number, long a, long b, long c, long d, long e, long f);

  @Override
  public long call(Sys call, long a, long b, long c, long d, long e, long f) {
    long result = syscall(call.number(), a, b, c, d, e, f);
    return result == -1 ? -Native.getLastError() : result;
  }

  @Override
  public int callFunction(String name, long... arguments) {
    return Function.getFunction(Platform.C_LIBRARY_NAME, name)
        .invokeInt(LongStream.of(arguments).boxed().toArray());
  }

  @Override
  public ByteBuffer view(long address, int length) {
    return new Pointer(address).getByteBuffer(0, length);
  }
}
