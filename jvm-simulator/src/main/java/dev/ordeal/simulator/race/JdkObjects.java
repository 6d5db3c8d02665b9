package dev.ordeal.simulator.race;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows which objects of the JDK have state, and within which of them a thread can stop. */
@SuppressWarnings("ReferenceEquality")
public final class JdkObjects {
  private static final Pattern WITH_STATE =
      Pattern.compile(
          "(java\\.(util\\.(?!Immutable|Collections\\$(Empty|Singleton)|Optional|UUID|Locale|stream|logging|regex\\.Pattern)"
              + "|text\\.|io\\.(?!PrintStream)|nio\\.\\w*Buffer|net\\.\\w*Socket|security\\.MessageDigest|lang\\.(StringBu|invoke\\.VarHandle))"
              + "|javax\\.crypto\\.|sun\\.(nio\\.ch\\.|misc\\.Unsafe)|dev\\.ordeal\\.simulator\\.net\\.).*");
  private static final Pattern NOT_THREAD_SAFE =
      Pattern.compile(
          "java\\.(util\\.(ArrayList|LinkedList|ArrayDeque|PriorityQueue|(Linked|Weak|Identity)?HashMap|TreeMap|EnumMap"
              + "|RegularEnumSet|BitSet|GregorianCalendar|StringJoiner|regex\\.Matcher)|text\\.\\w+Format|lang\\.StringBuilder)");

  /** Where iterators, views and sets have the collection that holds their elements. */
  private static final Set<String> BACKING = Set.of("this$0", "map", "m", "c", "i");

  private record Kind(boolean hasState, boolean hasSteps, Optional<Field> backing) {}

  private static final Kind OTHER = new Kind(false, false, Optional.empty());

  /** By name, since all classes have the same hash code in this JVM. */
  private static final Map<String, Kind> KINDS = new HashMap<>();

  private static Consumer<Class<?>> rewriter;

  private JdkObjects() {}

  /** Called by the agent, with what makes the methods of a class tell of their steps. */
  public static void prepare(Consumer<Class<?>> addsSteps) {
    rewriter = addsSteps;
  }

  static void addSteps(Object object) {
    rewriter.accept(jdkClass(object));
  }

  static boolean hasState(Object object) {
    return kind(object).hasState;
  }

  static boolean hasSteps(Object object) {
    return kind(object).hasSteps;
  }

  /** Returns the collection behind an iterator or a view, and any other object itself. */
  static Object behind(Object object) {
    Optional<Field> backing = kind(object).backing;
    try {
      Object inner = backing.isPresent() ? backing.get().get(object) : null;
      return inner == null || inner == object ? object : behind(inner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("java.util is not open", e);
    }
  }

  private static Kind kind(Object object) {
    Class<?> type = jdkClass(object);
    return type.isHidden() || Modifier.isAbstract(type.getModifiers()) || object instanceof Enum
        ? OTHER
        : KINDS.computeIfAbsent(type.getName(), any -> examine(type));
  }

  /** A program may extend a collection, as for a cache. */
  static Class<?> jdkClass(Object object) {
    Class<?> type = object.getClass();
    while (type.getClassLoader() != null) {
      type = type.getSuperclass();
    }
    return type;
  }

  private static Kind examine(Class<?> type) {
    return new Kind(
        WITH_STATE.matcher(type.getName()).matches(),
        NOT_THREAD_SAFE.matcher(type.getName()).matches(),
        Stream.<Class<?>>iterate(
                type, each -> each.getPackageName().equals("java.util"), Class::getSuperclass)
            .flatMap(each -> Stream.of(each.getDeclaredFields()))
            .filter(field ->
                BACKING.contains(field.getName())
                    && !field.getType().isPrimitive()
                    && field.trySetAccessible())
            .findFirst());
  }
}
