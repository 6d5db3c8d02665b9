package dev.ordeal.simulator.process;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;

/** Finds private parts of the JDK. */
public final class JdkInternals {
  /** The JDK's own lookup, which may reach everything. */
  static final Lookup TRUSTED = trusted();

  private JdkInternals() {}

  private static Lookup trusted() {
    try {
      Field field = Lookup.class.getDeclaredField("IMPL_LOOKUP");
      field.setAccessible(true);
      return (Lookup) field.get(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK has no trusted lookup", e);
    }
  }

  /** Returns a class of {@code java.base}. */
  public static Class<?> type(String name) {
    try {
      return Class.forName(name, false, null);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("this JDK has no " + name, e);
    }
  }

  /** Returns a field that is not static. */
  public static VarHandle field(Class<?> type, String name) {
    try {
      return TRUSTED.unreflectVarHandle(type.getDeclaredField(name));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK has no " + type.getName() + "." + name, e);
    }
  }

  /** Returns a method, or with the name {@code <init>} a constructor. */
  public static MethodHandle method(Class<?> type, String name, Class<?>... arguments) {
    try {
      return name.equals("<init>")
          ? TRUSTED.findConstructor(type, MethodType.methodType(void.class, arguments))
          : TRUSTED.unreflect(type.getDeclaredMethod(name, arguments));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK has no " + type.getName() + "." + name, e);
    }
  }

  /** Calls a method that throws no checked exceptions. */
  public static Object call(MethodHandle method, Object... arguments) {
    try {
      return method.invokeWithArguments(arguments);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the value of a public static field. */
  public static Object constant(Class<?> type, String name) {
    try {
      return type.getField(name).get(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
