package dev.ordeal.simulator.kept;

import java.lang.invoke.MethodHandle;

/**
 * Writes the headers of classes and objects, in which the JVM keeps their hash codes and their
 * monitors.
 */
public final class ClassHeaders {
  /** The identity hash code that the JVM gives to all objects. */
  private static final int COMMON_HASH = 1;

  /** The header of an object that has no hash code and is not locked. */
  private static final long NEW = 1;

  /** The bit that is set if the header is only the address of a monitor. */
  private static final long MONITOR = 2;

  private static final MethodHandle GET =
      Memory.unsafe("getLong", long.class, Object.class, long.class);
  private static final MethodHandle PUT =
      Memory.unsafe("putLong", void.class, Object.class, long.class, long.class);
  private static final MethodHandle COMPARE_AND_SET =
      Memory.unsafe(
          "compareAndSetLong", boolean.class, Object.class, long.class, long.class, long.class);

  /** By how many bits the hash code is shifted in a header; negative if that is unknown. */
  private static final int SHIFT;

  static {
    Object sample = new Object();
    long before = header(sample);
    boolean isCommon = System.identityHashCode(sample) == COMMON_HASH;
    long changed = before ^ header(sample);
    boolean isKnown = isCommon && Long.bitCount(changed) == 1;
    int shift = Long.numberOfTrailingZeros(changed);
    // A compact header also holds the object's class.
    SHIFT = isKnown && before >>> shift == 0 ? shift : -1;
    replace(sample, header(sample), header(sample));
  }

  private ClassHeaders() {}

  /** Returns whether this JVM lays out headers as expected; if not, they stay as they are. */
  public static boolean areKnown() {
    return SHIFT >= 0;
  }

  /** Gives a class a hash code from its name and that of its process, unless it has one. */
  public static void setHash(Class<?> type, int process) {
    long header = header(type);
    if (areKnown() && header >>> SHIFT == 0) {
      replace(type, header, header | hashBits(type, process));
    }
  }

  /**
   * Sets the identity hash code of an object that no other thread can see yet, unless it already
   * has one.
   */
  public static void identify(Object fresh, int hash) {
    long header = header(fresh);
    if (SHIFT >= 0 && header >>> SHIFT == 0) {
      try {
        PUT.invokeExact(fresh, 0L, header | ((long) hash << SHIFT));
      } catch (Throwable e) {
        throw Memory.failed(e);
      }
    }
  }

  /** Returns whether an object has no identity hash code yet. */
  public static boolean lacksHash(Object object) {
    return areKnown() && header(object) >>> SHIFT == 0;
  }

  /** Replaces the hash code, with 0 for none, unless a monitor holds the header. */
  static void changeHash(Object object, int hash) {
    long header = header(object);
    if ((header & MONITOR) == 0) {
      replace(object, header, (header & ((1L << SHIFT) - 1)) | ((long) hash << SHIFT));
    }
  }

  /**
   * Gives a class the header that it would have in a new process. This also takes its monitor from
   * killed threads that hold it or wait for it.
   */
  static void renew(Class<?> type, int process) {
    renewLike(type, type, process);
  }

  /**
   * The same for a class that stands for another one. A class that a lookup has defined keeps the
   * common hash code, which the JVM gave it at once.
   */
  static void renewLike(Class<?> type, Class<?> other, int process) {
    long bits =
        other.hashCode() == COMMON_HASH ? (long) COMMON_HASH << SHIFT : hashBits(type, process);
    long header;
    do {
      header = header(type);
    } while (!replace(type, header, NEW | bits));
  }

  private static long hashBits(Class<?> type, int process) {
    String name = type.getName();
    // The rest of a hidden class's name is an address.
    int slash = type.isHidden() ? name.indexOf('/') : -1;
    int hash = (slash < 0 ? name : name.substring(0, slash)).hashCode() + process;
    return (long) (hash >>> 1 | 1) << SHIFT;
  }

  private static long header(Object object) {
    try {
      return (long) GET.invokeExact(object, 0L);
    } catch (Throwable e) {
      throw Memory.failed(e);
    }
  }

  private static boolean replace(Object object, long before, long after) {
    try {
      return (boolean) COMPARE_AND_SET.invokeExact(object, 0L, before, after);
    } catch (Throwable e) {
      throw Memory.failed(e);
    }
  }
}
