package dev.ordeal.simulator.thread;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/** Keeps the running thread from yielding to others, as in a real class initialiser. */
public final class Pinning {
  private static final MethodHandle PIN = continuation("pin");
  private static final MethodHandle UNPIN = continuation("unpin");

  private Pinning() {}

  private static MethodHandle continuation(String method) {
    try {
      Class<?> type = Class.forName("jdk.internal.vm.Continuation");
      return MethodHandles.lookup().findStatic(type, method, MethodType.methodType(void.class));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK has no Continuation." + method, e);
    }
  }

  /** Pins the running thread; calls may be nested. */
  public static void pin() {
    try {
      PIN.invokeExact();
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** Undoes {@link #pin}. */
  public static void unpin() {
    try {
      UNPIN.invokeExact();
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
