package dev.ordeal.simulator.thread;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Constructor;
import java.util.concurrent.Executor;

/**
 * Reaches the parts of {@code java.lang.VirtualThread} that the JDK keeps to itself: a scheduler of
 * one's own, and the list of threads whose monitors came free. Written for JDK 25.
 */
@SuppressWarnings("ReferenceEquality")
final class VirtualThreads {
  private static final Class<?> TYPE;
  private static final Constructor<?> BUILDER;
  private static final MethodHandle RESUME;
  private static final MethodHandle TAKE_UNBLOCKED;
  private static final MethodHandle UNBLOCK;
  private static final MethodHandle CLEAR;
  private static final MethodHandle SCHEDULER;
  private static final MethodHandle PUT_REFERENCE;
  private static final MethodHandle STATE;
  private static final MethodHandle ON_WAITING_LIST;
  private static final VarHandle CLEAR_WAITING_LIST;
  private static final VarHandle NEXT;
  private static final VarHandle INHERITED;
  private static final Object EMPTY_STACK;
  private static final long CONTINUATION_OFFSET;
  private static final long TIMEOUT_OFFSET;
  private static final long SCHEDULER_OFFSET;
  private static final long BLOCKER_OFFSET;
  private static final Executor NOWHERE = task -> {};
  private static final int TERMINATED;
  private static final int BLOCKED;
  private static final int TIMED_WAIT;

  static {
    try {
      TYPE = Class.forName("java.lang.VirtualThread");
      MethodHandles.Lookup in = MethodHandles.privateLookupIn(TYPE, MethodHandles.lookup());
      MethodType returnsObject = MethodType.methodType(Object.class, Thread.class);
      MethodType onThread = MethodType.methodType(void.class, Thread.class);

      Class<?> builder = Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder");
      BUILDER = builder.getDeclaredConstructor(Executor.class);
      BUILDER.setAccessible(true);

      RESUME = method(in, "runContinuation").asType(onThread);
      UNBLOCK = method(in, "unblock").asType(onThread);
      CLEAR =
          in.findVirtual(Thread.class, "clearReferences", MethodType.methodType(void.class))
              .asType(onThread);
      TAKE_UNBLOCKED =
          in.findStatic(TYPE, "takeVirtualThreadListToUnblock", MethodType.methodType(TYPE))
              .asType(MethodType.methodType(Thread.class));
      SCHEDULER = in.findGetter(TYPE, "scheduler", Executor.class).asType(returnsObject);
      STATE =
          in.findVarHandle(TYPE, "state", int.class)
              .toMethodHandle(VarHandle.AccessMode.GET_VOLATILE)
              .asType(MethodType.methodType(int.class, Thread.class));
      CLEAR_WAITING_LIST = in.findVarHandle(TYPE, "onWaitingList", boolean.class);
      ON_WAITING_LIST =
          CLEAR_WAITING_LIST
              .toMethodHandle(VarHandle.AccessMode.GET_VOLATILE)
              .asType(MethodType.methodType(boolean.class, Thread.class));
      INHERITED =
          MethodHandles.privateLookupIn(Thread.class, MethodHandles.lookup())
              .findVarHandle(
                  Thread.class,
                  "inheritableThreadLocals",
                  Class.forName("java.lang.ThreadLocal$ThreadLocalMap"));
      NEXT = in.findVarHandle(TYPE, "next", TYPE);
      Class<?> continuation = Class.forName("jdk.internal.vm.Continuation");
      EMPTY_STACK =
          in.findVarHandle(TYPE, "cont", continuation).get(create(Runnable::run, "", () -> {}));

      Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
      Object instance = unsafe.getMethod("getUnsafe").invoke(null);
      MethodHandles.Lookup inUnsafe = MethodHandles.privateLookupIn(unsafe, MethodHandles.lookup());
      MethodHandle offset =
          inUnsafe
              .findVirtual(
                  unsafe,
                  "objectFieldOffset",
                  MethodType.methodType(long.class, Class.class, String.class))
              .bindTo(instance);
      CONTINUATION_OFFSET = (long) offset.invoke(TYPE, "cont");
      TIMEOUT_OFFSET = (long) offset.invoke(TYPE, "timeoutTask");
      SCHEDULER_OFFSET = (long) offset.invoke(TYPE, "scheduler");
      BLOCKER_OFFSET = (long) offset.invoke(Thread.class, "parkBlocker");
      PUT_REFERENCE =
          inUnsafe
              .findVirtual(
                  unsafe,
                  "putReference",
                  MethodType.methodType(void.class, Object.class, long.class, Object.class))
              .bindTo(instance);
      TERMINATED = (int) in.findStaticVarHandle(TYPE, "TERMINATED", int.class).get();
      BLOCKED = (int) in.findStaticVarHandle(TYPE, "BLOCKED", int.class).get();
      TIMED_WAIT = (int) in.findStaticVarHandle(TYPE, "TIMED_WAIT", int.class).get();
    } catch (Throwable e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private VirtualThreads() {}

  private static MethodHandle method(MethodHandles.Lookup in, String name)
      throws ReflectiveOperationException {
    return in.findVirtual(TYPE, name, MethodType.methodType(void.class));
  }

  /** Returns a new virtual thread that the executor schedules. */
  static Thread create(Executor scheduler, String name, Runnable body) {
    try {
      return ((Thread.Builder) BUILDER.newInstance(scheduler)).name(name).unstarted(body);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  /** Hands over the local variables that a thread inherited when it was created. */
  static void inherit(Thread from, Thread to) {
    INHERITED.set(to, (Object) INHERITED.getAndSet(from, (Object) null));
  }

  static boolean isVirtual(Thread thread) {
    return thread.getClass() == TYPE;
  }

  static boolean isScheduledBy(Executor scheduler, Thread thread) {
    try {
      return (Object) SCHEDULER.invokeExact(thread) == scheduler;
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static void resume(Thread thread) {
    try {
      RESUME.invokeExact(thread);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static boolean isTerminated(Thread thread) {
    return state(thread) == TERMINATED;
  }

  /** Returns whether the thread waits for a monitor or in {@code Object.wait}. */
  static boolean waitsForMonitor(Thread thread) {
    int state = state(thread);
    return state >= BLOCKED && state <= TIMED_WAIT;
  }

  private static int state(Thread thread) {
    try {
      return (int) STATE.invokeExact(thread) & 0xff;
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  /** Returns whether the JVM found a monitor free that this thread waits for. */
  static boolean isOnWaitingList(Thread thread) {
    try {
      return (boolean) ON_WAITING_LIST.invokeExact(thread);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  /**
   * Makes all threads runnable whose monitors came free, as the JVM's own thread {@code
   * VirtualThread-unblocker} does otherwise. Blocks if there are none.
   */
  static void unblockAll() {
    try {
      Thread thread = (Thread) TAKE_UNBLOCKED.invokeExact();
      while (thread != null) {
        Thread next = (Thread) NEXT.get(thread);
        NEXT.set(thread, null);
        CLEAR_WAITING_LIST.setVolatile(thread, false);
        UNBLOCK.invokeExact(thread);
        thread = next;
      }
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  /**
   * Frees the memory of a thread that never runs again. The JVM keeps threads that wait for a
   * monitor forever, so we replace its stack by an empty one, and clear what leads to the whole
   * simulation: its scheduler and what it waited for.
   */
  static void discard(Thread thread) {
    try {
      thread.setContextClassLoader(null);
      PUT_REFERENCE.invoke((Object) thread, CONTINUATION_OFFSET, EMPTY_STACK);
      PUT_REFERENCE.invoke((Object) thread, TIMEOUT_OFFSET, (Object) null);
      PUT_REFERENCE.invoke((Object) thread, SCHEDULER_OFFSET, (Object) NOWHERE);
      PUT_REFERENCE.invoke((Object) thread, BLOCKER_OFFSET, (Object) null);
      CLEAR.invokeExact(thread);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  private static RuntimeException failed(Throwable cause) {
    if (cause instanceof Error error) {
      throw error;
    }
    return cause instanceof RuntimeException runtime ? runtime : new IllegalStateException(cause);
  }
}
