package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.kept.ClassState;
import dev.ordeal.simulator.kept.Keeping;
import dev.ordeal.simulator.kept.KeptClasses;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.security.ProtectionDomain;
import java.util.Arrays;

/**
 * Lets the JDK treat kept classes like new ones. All others pass unchanged. The JDK calls these
 * while it links lambdas, so they have none.
 */
public final class KeptHooks {
  /** The flag with which the JDK defines a hidden class. */
  private static final int HIDDEN_CLASS = 2;

  private KeptHooks() {}

  /** Initialises a class where the JDK has the JVM do so. */
  public static void initialise(Class<?> type) {
    KeptClasses kept = type == null || type.isArray() ? null : Keeping.of(type.getClassLoader());
    if (kept != null) {
      kept.initialise(type);
    }
  }

  /** The same in an instance method. */
  public static void initialiseFor(Object caller, Class<?> type) {
    initialise(type);
  }

  /** The same for the class of a static field. */
  public static void initialiseOwner(Object caller, Field field) {
    if (Modifier.isStatic(field.getModifiers())) {
      initialise(field.getDeclaringClass());
    }
  }

  /** Initialises the named class, which is {@code through} or one of its ancestors. */
  public static void use(Class<?> through, String name) {
    KeptClasses kept = Keeping.of(through.getClassLoader());
    if (kept != null) {
      kept.initialise(name);
    }
  }

  /** Initialises the kept ancestors of a class that is not kept itself. */
  public static void initialiseAncestors(Class<?> type) {
    initialise(type.getSuperclass());
    for (Class<?> each : type.getInterfaces()) {
      KeptClasses kept = Keeping.of(each.getClassLoader());
      if (kept != null) {
        kept.initialiseDefaults(each);
      }
    }
  }

  /** The end of {@link Class#forName(String)}. */
  public static Class<?> found(Class<?> type) {
    initialise(type);
    ClassHooks.initialiseDeferred(type);
    return type;
  }

  /** The end of {@link Class#forName(String, boolean, ClassLoader)}. */
  public static Class<?> foundIn(Class<?> type, String name, boolean initialise) {
    return initialise ? found(type) : type;
  }

  /** Returns a class that a loader has; null if only earlier processes have generated it. */
  public static Class<?> loaded(Class<?> type) {
    KeptClasses kept = type == null ? null : Keeping.of(type.getClassLoader());
    return kept == null ? type : kept.generated().inPlaceOf(type);
  }

  /** The same for {@link Class#forName}, which throws instead. */
  public static Class<?> named(Class<?> type) throws ClassNotFoundException {
    Class<?> present = loaded(type);
    if (present == null) {
      throw new ClassNotFoundException(type.getName());
    }
    return present;
  }

  /** Returns the class for a name that an earlier process has generated; null if there is none. */
  public static Class<?> defineAgain(
      ClassLoader loader, String name, byte[] data, int from, int length) {
    KeptClasses kept = name == null ? null : Keeping.of(loader);
    return kept == null
        ? null
        : kept.generated().defineAgain(name.replace('/', '.'), data, from, length);
  }

  /** The same for {@link MethodHandles.Lookup#defineClass}. */
  public static Class<?> defineAgainBeside(
      Object caller,
      ClassLoader loader,
      Class<?> beside,
      String name,
      byte[] file,
      ProtectionDomain domain,
      boolean initialise,
      int flags) {
    if ((flags & HIDDEN_CLASS) == 0) {
      return defineAgain(loader, name, file, 0, file.length);
    }
    KeptClasses kept = Keeping.of(loader);
    if (kept != null) {
      kept.generated().refuseLinksToRenamed(file);
    }
    return null;
  }

  /** Called with each proxy class that was just defined. */
  public static Class<?> definedProxy(Class<?> type) {
    KeptClasses kept = Keeping.of(type.getClassLoader());
    if (kept != null) {
      kept.definedProxy(type);
    }
    return type;
  }

  /** Gives a frame of a kept class's initialiser its real name, for which libraries look. */
  public static String methodName(String name) {
    return ClassState.INITIALISER.equals(name) ? "<clinit>" : name;
  }

  /** Hides the field that rewriting has added. */
  public static Field[] ownFields(Field[] fields) {
    return own(fields);
  }

  static <M extends Member> M[] own(M[] members) {
    int count = 0;
    for (M member : members) {
      if (!member.getName().startsWith(ClassState.ADDED)) {
        members[count++] = member;
      }
    }
    return count == members.length ? members : Arrays.copyOf(members, count);
  }

  /**
   * Returns a hash code that stays when a kept class gets that of its next process. The JDK must
   * find each method type again, since it compares them by identity.
   */
  public static int lastingHash(Object type) {
    Class<?> known = (Class<?>) type;
    ClassLoader loader = known.getClassLoader();
    return Keeping.of(loader) == null
        ? known.hashCode()
        : 31 * known.getName().hashCode() + loader.getName().hashCode();
  }

  /** Called before an instruction whose result the JVM would keep for the next process. */
  public static void linksForGood(MethodHandles.Lookup caller) {
    Class<?> type = caller.lookupClass();
    giveUp(type, type.getName() + " has dynamic constants or call sites");
  }

  static void giveUp(Class<?> type, String why) {
    KeptClasses kept = type == null ? null : Keeping.of(type.getClassLoader());
    if (kept != null) {
      Keeping.giveUp(kept, why);
    }
  }
}
