package dev.ordeal.model;

import java.util.Collections;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds models by name: the built-in ones, and those of users that {@link ServiceLoader} finds on
 * the class path.
 */
public final class Models {
  private static final Map<String, Entry> BUILT_IN = builtIn();

  private Models() {}

  private record Entry(String operations, Model<?> model) {}

  private static Map<String, Entry> builtIn() {
    Map<String, Entry> models = new TreeMap<>();
    models.put("register", new Entry("read, write and delete", new Register()));
    models.put("cas-register", new Entry("a register with cas [expected, new]", new CasRegister()));
    models.put(
        "multi-register",
        new Entry("txn of [\"r\", name, value] and [\"w\", name, value]", new MultiRegister()));
    models.put("kv", new Entry("get, put and append of strings", new KeyValue()));
    models.put(
        "map", new Entry("get, put, remove, put-if-absent and replace", new MapEntry(false)));
    models.put(
        "map-old-value",
        new Entry("the same, where put and remove answer the old value", new MapEntry(true)));
    models.put("mutex", new Entry("acquire and release", new Mutex()));
    models.put(
        "owned-mutex",
        new Entry(
            "a mutex that only its owner releases", new OwnedMutex("owned-mutex", false, false)));
    models.put(
        "reentrant-mutex",
        new Entry(
            "the same, and its owner can acquire it again",
            new OwnedMutex("reentrant-mutex", true, false)));
    models.put(
        "fenced-mutex",
        new Entry(
            "an owned mutex; acquire answers a token that grows",
            new OwnedMutex("fenced-mutex", false, true)));
    models.put(
        "reentrant-fenced-mutex",
        new Entry("both", new OwnedMutex("reentrant-fenced-mutex", true, true)));
    models.put("semaphore", new Entry("acquire and release of permits", new Semaphore()));
    models.put(
        "versioned-register",
        new Entry("read, write and put-if-version [version, value]", new VersionedRegister()));
    models.put("set", new Entry("add, remove, contains and read of all", new SetModel()));
    models.put("fifo-queue", new Entry("enqueue and dequeue, the oldest first", new FifoQueue()));
    models.put(
        "unordered-queue", new Entry("enqueue and dequeue, in any order", new UnorderedQueue()));
    models.put(
        "priority-queue",
        new Entry("enqueue and dequeue, the smallest first", new PriorityQueue()));
    models.put("stack", new Entry("push and pop, the youngest first", new Stack()));
    models.put("counter", new Entry("add, inc, dec and read of the sum", new Counter()));
    return Collections.unmodifiableMap(models);
  }

  /** Returns the names of all models, sorted. */
  public static Set<String> names() {
    return all().keySet();
  }

  /**
   * Returns the operations of a model in a few words.
   *
   * @throws IllegalArgumentException if no model has this name; the message lists the names
   */
  public static String operations(String name) {
    return find(name).operations();
  }

  /**
   * Returns the model with this name, or of the class with this full name.
   *
   * @throws IllegalArgumentException if no model has this name; the message lists the names
   */
  public static Model<?> named(String name) {
    return find(name).model();
  }

  private static Entry find(String name) {
    Entry builtIn = BUILT_IN.get(name);
    if (builtIn != null) {
      return builtIn;
    }
    if (name.indexOf('.') >= 0) {
      Model<?> own = ofClass(name);
      return new Entry(own.operations(), own);
    }
    Map<String, Entry> all = all();
    Entry added = all.get(name);
    if (added == null) {
      throw new IllegalArgumentException(
          "there is no model \"" + name + "\"; there are " + String.join(", ", all.keySet()));
    }
    return added;
  }

  /** Makes a model of a class on the class path, which needs no line in META-INF. */
  private static Model<?> ofClass(String name) {
    try {
      ClassLoader loader = Thread.currentThread().getContextClassLoader();
      return Class.forName(name, true, loader)
          .asSubclass(Model.class)
          .getDeclaredConstructor()
          .newInstance();
    } catch (ReflectiveOperationException | ClassCastException e) {
      throw new IllegalArgumentException(
          "there is no model "
              + name
              + ": it must be a public class on --classpath that implements "
              + Model.class.getName()
              + " and has a public constructor without arguments",
          e);
    }
  }

  private static Map<String, Entry> all() {
    Map<String, Entry> all = new TreeMap<>(BUILT_IN);
    for (Model<?> added : ServiceLoader.load(Model.class)) {
      Entry existing = all.putIfAbsent(added.name(), new Entry(added.operations(), added));
      if (existing != null) {
        throw new IllegalArgumentException(
            "two models are named \""
                + added.name()
                + "\": "
                + added.getClass().getName()
                + " and "
                + existing.model().getClass().getName());
      }
    }
    return all;
  }
}
