package dev.ordeal.simulator.kept;

import dev.ordeal.simulator.thread.CurrentLoop;
import java.lang.annotation.Annotation;
import java.lang.reflect.Proxy;
import java.util.List;

/**
 * How an object that has no identity hash code yet gets one when a program asks.
 *
 * <p>No lambdas here: the JDK may ask while it links one.
 */
@SuppressWarnings("ReferenceEquality")
public enum HashKind {
  /**
   * It gets the JVM's, which is 1. Such objects outlive their process, as keys of the JDK's tables
   * or in kept classes.
   */
  COMMON,
  /** It gets one from the seed, which its {@code hashCode} does not use. */
  VALUE,
  /** It gets one from the seed, which its {@code hashCode} may return. */
  IDENTITY;

  private static final ClassLoader OF_ORDEAL = ClassLoader.getSystemClassLoader();

  private static final List<Class<?>> LASTING_TYPES =
      List.of(
          Annotation.class,
          Class.class,
          ClassLoader.class,
          Enum.class,
          Module.class,
          ModuleLayer.class,
          Package.class);

  private static final List<String> LASTING_PACKAGES =
      List.of("java.lang.invoke.", "java.security.", "java.util.logging.");

  private static final ClassValue<HashKind> BY_CLASS =
      new ClassValue<>() {
        @Override
        protected HashKind computeValue(Class<?> type) {
          return find(type);
        }
      };

  /** Loads what {@link #of} needs; called before the first simulation. */
  public static void prepare() {
    of(new Object());
  }

  /** Returns the kind of an object. */
  public static HashKind of(Object object) {
    CurrentLoop.beginForJvm();
    try {
      return BY_CLASS.get(object.getClass());
    } finally {
      CurrentLoop.endForJvm();
    }
  }

  /** Returns whether a class is neither the JDK's nor Ordeal's. */
  public static boolean isOfProgram(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader != null && loader != OF_ORDEAL && loader != OF_ORDEAL.getParent();
  }

  private static HashKind find(Class<?> type) {
    for (Class<?> lasting : LASTING_TYPES) {
      if (lasting.isAssignableFrom(type)) {
        return COMMON;
      }
    }
    if (type.isHidden()) {
      return isOfProgram(type) && capturesValues(type) ? IDENTITY : COMMON;
    }
    if (Proxy.class.isAssignableFrom(type)) {
      return VALUE;
    }
    if (type.isArray() || isOfProgram(type)) {
      return IDENTITY;
    }
    String name = type.getName();
    for (String lasting : LASTING_PACKAGES) {
      if (name.startsWith(lasting)) {
        return COMMON;
      }
    }
    if (overridesHashCode(type)) {
      return VALUE;
    }
    return name.startsWith("java.") || name.startsWith("dev.ordeal.simulator.net.")
        ? IDENTITY
        : COMMON;
  }

  /** A lambda that captures nothing is one object for as long as its class is kept. */
  private static boolean capturesValues(Class<?> lambda) {
    try {
      return lambda.getDeclaredFields().length > 0;
    } catch (LinkageError e) {
      // The type of a field is missing, so there is a field.
      return true;
    }
  }

  private static boolean overridesHashCode(Class<?> type) {
    try {
      return type.getMethod("hashCode").getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException | LinkageError e) {
      return true;
    }
  }
}
