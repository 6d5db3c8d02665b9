package dev.ordeal.simulator.kept;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.stream.Stream;

/** The classes of one class loader, which serves one process of a host after the other. */
public final class KeptClasses {
  /** A reason for {@link Keeping#giveUp}: such classes would use others before they are ready. */
  public static final String DEFINES = "the program defines classes while it runs";

  /**
   * Where the JDK remembers things about a class. They lead to the enum constants of an earlier
   * process, and the JDK initialises a class only when it fills them.
   */
  private static final long[] CACHES =
      Stream.of(
              "reflectionData",
              "cachedConstructor",
              "enumConstants",
              "enumConstantDirectory",
              "annotationData",
              "annotationType",
              "classValueMap")
          .mapToLong(field -> Memory.offset(Class.class, field))
          .toArray();

  private static final long ANNOTATIONS = Memory.offset(Executable.class, "declaredAnnotations");
  private static final long ROOT = Memory.offset(Method.class, "root");

  private final ClassLoader loader;
  private final Object source;
  private final ClassShapes shapes;
  private final GeneratedClasses generated;
  private final List<Class<?>> classes = new ArrayList<>();
  private final List<Class<?>> proxies = new ArrayList<>();
  private final Map<String, ClassState> states = new HashMap<>();

  /** The files that were loaded, by their content. */
  private final Map<String, String> libraries = new HashMap<>();

  KeptClasses(ClassLoader loader, Object source, ClassShapes shapes) {
    this.loader = loader;
    this.source = source;
    this.shapes = shapes;
    this.generated = new GeneratedClasses(this, shapes);
  }

  ClassLoader loader() {
    return loader;
  }

  Object source() {
    return source;
  }

  /** Returns what is known of its class path. */
  public ClassShapes shapes() {
    return shapes;
  }

  /** Returns those of its classes that are not on the class path. */
  public GeneratedClasses generated() {
    return generated;
  }

  /** Returns the first copy of a native library, to which the native methods stay bound. */
  public String library(String content, String copy) {
    return libraries.computeIfAbsent(content, first -> copy);
  }

  /** Takes in a class that its loader has just defined. */
  public synchronized void defined(Class<?> type) {
    if (!type.isHidden()) {
      classes.add(type);
      generated.defined(type);
    } else if (!type.getName().contains("$$")) {
      // The JDK's own, such as lambdas, have no state and use no static fields.
      Keeping.giveUp(this, DEFINES);
    }
  }

  /** Takes in a class that {@link java.lang.reflect.Proxy} has just defined. */
  public synchronized void definedProxy(Class<?> type) {
    proxies.add(type);
  }

  /** Initialises one of its classes for the present process. */
  public void initialise(Class<?> type) {
    if (!type.isHidden() && generated.shapes().find(nameInFiles(type)).isPresent()) {
      state(type).ensureForJdk();
    }
  }

  /** The same by the name of a class that it has loaded. */
  public void initialise(String name) {
    state(name).ensure();
  }

  /** Initialises what the JVM does before a class that implements one of its interfaces. */
  public void initialiseDefaults(Class<?> implemented) {
    for (ClassShape each : generated.shapes().withDefaults(nameInFiles(implemented))) {
      state(each.name().replace('/', '.')).ensure();
    }
  }

  private String nameInFiles(Class<?> type) {
    return generated.realName(type).replace('.', '/');
  }

  synchronized ClassState state(Class<?> type) {
    ClassState state = states.get(generated.realName(type));
    if (state == null) {
      ClassShape shape = generated.shapes().find(nameInFiles(type)).orElseThrow();
      List<ClassState> before = new ArrayList<>();
      for (ClassShape each : generated.shapes().before(shape)) {
        before.add(state(each.name().replace('/', '.')));
      }
      state = new ClassState(type, shape, before);
      states.put(generated.realName(type), state);
    }
    return state;
  }

  private synchronized ClassState state(String name) {
    try {
      ClassState state = states.get(name);
      return state == null ? state(loader.loadClass(name)) : state;
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("a class was loaded without " + name, e);
    }
  }

  /** Makes all classes as if they were loaded just now. No thread of a process may use them. */
  public synchronized void reset() {
    states.values().forEach(ClassState::reset);
    generated.reset();
    for (Class<?> type : classes) {
      ClassHeaders.renew(type, loader.hashCode());
      for (long cache : CACHES) {
        Memory.clear(type, cache);
      }
    }
    proxies.forEach(KeptClasses::forgetAnnotations);
    ResourceBundle.clearCache(loader);
  }

  /** A proxy class holds the methods of its interfaces for good. */
  private static void forgetAnnotations(Class<?> proxy) {
    for (Field field : proxy.getDeclaredFields()) {
      Object method = Memory.get(proxy, Memory.offset(proxy, field.getName()));
      for (; method instanceof Method; method = Memory.get(method, ROOT)) {
        Memory.clear(method, ANNOTATIONS);
      }
    }
  }
}
