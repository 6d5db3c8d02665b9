package dev.ordeal.simulator.linux.ptrace;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Calls the C library through {@code java.lang.foreign}. Everything is looked up by name, since
 * this class is compiled for Java 17.
 */
public final class ForeignAccess implements NativeAccess {
  private static final int ARGUMENTS = 7;
  private static final MethodHandle SYSCALL = withErrno(function("syscall", true));

  /** Where this instance's calls leave {@code errno}, so each thread needs an instance. */
  private final ByteBuffer errno =
      ByteBuffer.allocateDirect(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);

  private final Object errnoSegment = invoke("MemorySegment", "ofBuffer", null, errno);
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
    MethodHandle function = functions.computeIfAbsent(name, key -> function(key, false));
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
    Object start = invoke("MemorySegment", "ofAddress", null, address);
    Object whole = invoke("MemorySegment", "reinterpret", start, (long) length);
    return (ByteBuffer) invoke("MemorySegment", "asByteBuffer", whole);
  }

  private static MethodHandle withErrno(MethodHandle function) {
    return function.asType(function.type().changeParameterType(0, Object.class));
  }

  private static MethodHandle function(String name, boolean setsErrno) {
    try {
      Object word = type("ValueLayout").getField("JAVA_LONG").get(null);
      Object descriptor =
          invoke("FunctionDescriptor", "of", null, word, array("MemoryLayout", word, ARGUMENTS));
      Object capture =
          invoke("Linker$Option", "captureCallState", null, (Object) new String[] {"errno"});
      Object linker = invoke("Linker", "nativeLinker", null);
      Object symbol =
          invoke("SymbolLookup", "findOrThrow", invoke("Linker", "defaultLookup", linker), name);
      return (MethodHandle)
          invoke(
              "Linker",
              "downcallHandle",
              linker,
              symbol,
              descriptor,
              array("Linker$Option", capture, setsErrno ? 1 : 0));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK cannot call " + name, e);
    }
  }

  private static Object array(String type, Object element, int length)
      throws ClassNotFoundException {
    Object[] array = (Object[]) Array.newInstance(type(type), length);
    Arrays.fill(array, element);
    return array;
  }

  private static Object invoke(String type, String name, Object target, Object... arguments) {
    try {
      for (Method method : type(type).getMethods()) {
        if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
          return method.invoke(target, arguments);
        }
      }
      throw new NoSuchMethodException(name);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK cannot call " + type + "." + name, e);
    }
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("java.lang.foreign." + name);
  }
}
