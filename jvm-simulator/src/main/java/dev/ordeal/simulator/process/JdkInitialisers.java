package dev.ordeal.simulator.process;

import dev.ordeal.simulator.thread.CurrentLoop;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Runs class initialisers of the JDK again, each from a copy in a hidden class beside it. */
public final class JdkInitialisers {
  /** The name of the method that holds the copied initialiser. */
  public static final String METHOD = "initialise";

  private static final Map<String, MethodHandle> KNOWN = new ConcurrentHashMap<>();
  private static volatile Function<Class<?>, byte[]> copies;

  private JdkInitialisers() {}

  /** Called by the agent with the function that generates the class file of a copy. */
  public static void prepare(Function<Class<?>, byte[]> copier) {
    copies = copier;
  }

  static void run(String type) {
    try {
      method(type, METHOD).invokeExact();
    } catch (Error e) {
      throw e;
    } catch (Throwable e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  static Object defaultOf(String type) {
    try {
      return method(type, "initDefault").invoke();
    } catch (Throwable e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private static MethodHandle method(String name, String method)
      throws ReflectiveOperationException {
    MethodHandle known = KNOWN.get(name);
    if (known != null) {
      return known;
    }
    CurrentLoop.beginForJvm();
    try {
      Class<?> type =
          Class.forName(name.replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
      Lookup in = JdkInternals.TRUSTED.in(type);
      if (method.equals(METHOD)) {
        in = in.defineHiddenClass(copies.apply(type), true, Lookup.ClassOption.NESTMATE);
        known = in.findStatic(in.lookupClass(), METHOD, MethodType.methodType(void.class));
      } else {
        known = in.findStatic(type, method, MethodType.methodType(type));
      }
      KNOWN.put(name, known);
      return known;
    } finally {
      CurrentLoop.endForJvm();
    }
  }
}
