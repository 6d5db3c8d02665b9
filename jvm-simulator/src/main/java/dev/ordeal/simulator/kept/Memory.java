package dev.ordeal.simulator.kept;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Arrays;

/** Reads and writes fields, final and hidden ones too, by means of the JDK's own {@code Unsafe}. */
final class Memory {
  private static final MethodHandle OFFSET =
      unsafe("objectFieldOffset", long.class, Class.class, String.class);
  private static final MethodHandle GET_REFERENCE =
      unsafe("getReference", Object.class, Object.class, long.class);
  private static final MethodHandle INITIALISE =
      unsafe("ensureClassInitialized0", void.class, Class.class);
  private static final MethodHandle IS_UNINITIALISED =
      unsafe("shouldBeInitialized0", boolean.class, Class.class);
  private static final MethodHandle PUT_REFERENCE = putter("putReference", Object.class);
  private static final MethodHandle PUT_BYTE = putter("putByte", byte.class);
  private static final MethodHandle PUT_SHORT = putter("putShort", short.class);
  private static final MethodHandle PUT_INT = putter("putInt", int.class);
  private static final MethodHandle PUT_LONG = putter("putLong", long.class);

  private Memory() {}

  private static MethodHandle putter(String name, Class<?> value) {
    return unsafe(name, void.class, Object.class, long.class, value);
  }

  /** Finds a method of {@code Unsafe} by its name, since the compiler does not show that class. */
  static MethodHandle unsafe(String name, Class<?> result, Class<?>... arguments) {
    try {
      Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
      return MethodHandles.privateLookupIn(unsafe, MethodHandles.lookup())
          .findVirtual(unsafe, name, MethodType.methodType(result, Arrays.asList(arguments)))
          .bindTo(unsafe.getMethod("getUnsafe").invoke(null));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK has no Unsafe." + name, e);
    }
  }

  /** Returns the place of a field in an object; that of a static one in the class itself. */
  static long offset(Class<?> type, String field) {
    try {
      return (long) OFFSET.invokeExact(type, field);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  /** Has the JVM initialise a class; returns false if this thread is doing that already. */
  static boolean initialiseForJvm(Class<?> type) {
    try {
      INITIALISE.invokeExact(type);
      return !(boolean) IS_UNINITIALISED.invokeExact(type);
    } catch (Error e) {
      throw e;
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static Object get(Object holder, long offset) {
    try {
      return (Object) GET_REFERENCE.invokeExact(holder, offset);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static void clear(Object holder, long offset) {
    put(holder, offset, 'L', null);
  }

  /**
   * Writes a field.
   *
   * @param type the first letter of its descriptor
   * @param value a number for a primitive type; null is zero
   */
  static void put(Object holder, long offset, char type, Object value) {
    try {
      if (type == 'L' || type == '[') {
        PUT_REFERENCE.invokeExact(holder, offset, value);
        return;
      }
      long bits = value == null ? 0 : bits((Number) value);
      switch (type) {
        case 'Z', 'B' -> {
          PUT_BYTE.invokeExact(holder, offset, (byte) bits);
        }
        case 'C', 'S' -> {
          PUT_SHORT.invokeExact(holder, offset, (short) bits);
        }
        case 'I', 'F' -> {
          PUT_INT.invokeExact(holder, offset, (int) bits);
        }
        default -> {
          PUT_LONG.invokeExact(holder, offset, bits);
        }
      }
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  private static long bits(Number number) {
    if (number instanceof Float single) {
      return Float.floatToRawIntBits(single);
    }
    return number instanceof Double wide ? Double.doubleToRawLongBits(wide) : number.longValue();
  }

  static RuntimeException failed(Throwable cause) {
    if (cause instanceof Error error) {
      throw error;
    }
    return new IllegalStateException(cause);
  }
}
