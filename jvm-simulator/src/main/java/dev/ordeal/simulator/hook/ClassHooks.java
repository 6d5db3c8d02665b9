package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.DeferredInitialisers;
import dev.ordeal.simulator.ProgramClasses;
import dev.ordeal.simulator.kept.ClassHeaders;
import dev.ordeal.simulator.kept.HashKind;
import dev.ordeal.simulator.kept.Keeping;
import dev.ordeal.simulator.kept.KeptClasses;
import dev.ordeal.simulator.kept.LateHashes;
import dev.ordeal.simulator.thread.Identities;
import dev.ordeal.simulator.thread.Preemption;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Objects;

/**
 * Gives each class a hash code of its own, from its name and process. The JVM is told to give all
 * objects the same one, since those that it draws differ between runs. But the JDK keeps classes in
 * hash tables that become very slow then.
 */
public final class ClassHooks {
  /** Whether {@link ClassHeaders} can be used; its own initialiser defines classes too. */
  private static volatile boolean prepared;

  private ClassHooks() {}

  /** Called by the agent before the first simulation. */
  public static void prepare() {
    HashKind.prepare();
    prepared = ClassHeaders.areKnown();
  }

  /** Called with each class that was just defined, before anybody can ask for its hash code. */
  public static Class<?> defined(Class<?> type) {
    if (prepared) {
      ClassHeaders.setHash(type, process(type));
      KeptClasses kept = Keeping.of(type.getClassLoader());
      if (kept != null) {
        kept.defined(type);
      }
    }
    return type;
  }

  /** Avoids collisions in the JDK's method type table, where all lambda classes hash alike. */
  public static int hashOfType(int hash, MethodType type) {
    Class<?> result = type.returnType();
    return result.isHidden() && result.getClassLoader() != null
        ? hash + result.getName().hashCode()
        : hash;
  }

  /** Gives an object that a program has just created a hash code from the seed, and counts it. */
  public static void identify(Object fresh) {
    ClassHeaders.identify(fresh, Identities.next());
    Preemption.create();
    if (fresh instanceof Throwable) {
      createdException();
    }
  }

  /**
   * Gives a new object of a program's class a hash code from the seed, unless its constructor has.
   * Clones, {@code Unsafe} and deserialization run none. The JDK's caches decide whether it makes
   * the proxy of an annotation, so proxies draw nothing.
   */
  public static Object made(Object fresh) {
    if (needsHash(fresh) && HashKind.isOfProgram(fresh.getClass()) && !(fresh instanceof Proxy)) {
      ClassHeaders.identify(fresh, Identities.nextUnconstructed());
    }
    return fresh;
  }

  private static boolean needsHash(Object object) {
    return prepared && object != null && ClassHeaders.lacksHash(object) && Running.loop() != null;
  }

  /** A program is about to call {@code hashCode}, which may be that of {@link Object}. */
  public static void hashing(Object object) {
    if (!(object instanceof String || object instanceof Number)
        && needsHash(object)
        && HashKind.of(object) == HashKind.IDENTITY) {
      LateHashes.identify(object);
    }
  }

  /** {@link Object#hashCode}, for method references. */
  @Replaces(type = "java/lang/Object", method = "hashCode")
  public static int hashCodeOfPresent(Object object) {
    hashing(object);
    return object.hashCode();
  }

  /** {@link Objects#hashCode}. */
  @Replaces(type = "java/util/Objects", method = "hashCode")
  public static int hashCodeOf(Object object) {
    hashing(object);
    return Objects.hashCode(object);
  }

  /** Counts an exception that a program has just created. */
  public static void createdException() {
    Preemption.createException();
  }

  /** {@link System#identityHashCode}, which is from the seed for most of the JDK's objects too. */
  @Replaces(type = "java/lang/System")
  public static int identityHashCode(Object object) {
    if (needsHash(object)) {
      LateHashes.identify(object);
    }
    return System.identityHashCode(object);
  }

  /** Reflection is about to use a field for the first time. */
  public static void usesField(Field field) {
    if (Modifier.isStatic(field.getModifiers())) {
      initialiseDeferred(field.getDeclaringClass());
    }
  }

  static void initialiseDeferred(Class<?> type) {
    if (type != null && type.getClassLoader() instanceof ProgramClasses && Running.loop() != null) {
      DeferredInitialisers.ensure(type);
    }
  }

  /** Sorts what the JVM lists in the order of addresses, which differs between runs. */
  public static Method[] sortedMethods(Method[] all) {
    Method[] methods = KeptHooks.own(all);
    sort(methods);
    return methods;
  }

  /** The same for constructors. */
  public static Constructor<?>[] sortedConstructors(Constructor<?>[] constructors) {
    sort(constructors);
    return constructors;
  }

  /** Needs no lambda, whose creation would list methods too. */
  private static void sort(Executable[] all) {
    for (int i = 1; i < all.length; i++) {
      Executable each = all[i];
      int place = i;
      while (place > 0 && compare(each, all[place - 1]) < 0) {
        all[place] = all[place - 1];
        place--;
      }
      all[place] = each;
    }
  }

  private static int compare(Executable a, Executable b) {
    int names = a.getName().compareTo(b.getName());
    return names != 0 ? names : a.toString().compareTo(b.toString());
  }

  /** Returns the hash code of the process that a class belongs to; 0 for classes of the JDK. */
  private static int process(Class<?> type) {
    for (ClassLoader each = type.getClassLoader(); each != null; each = each.getParent()) {
      if (each instanceof ProgramClasses) {
        return each.hashCode();
      }
    }
    return 0;
  }
}
