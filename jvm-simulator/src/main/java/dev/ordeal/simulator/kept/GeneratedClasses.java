package dev.ordeal.simulator.kept;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The classes that a program has defined in a kept loader. The JVM cannot forget them. So each is
 * hidden from a later process until that defines it again, from the same file. Another file gets a
 * {@link RenamedClass}.
 */
public final class GeneratedClasses {
  private final KeptClasses kept;
  private final ClassShapes shapes;

  // All three go by the names that the JVM knows, with dots.
  private final Map<String, byte[]> files = new ConcurrentHashMap<>();
  private final Map<String, Class<?>> present = new ConcurrentHashMap<>();
  private final Map<String, Class<?>> earlier = new ConcurrentHashMap<>();

  /** Those of the present process, by the names that it gave them. */
  private final Map<String, RenamedClass> renamed = new ConcurrentHashMap<>();

  GeneratedClasses(KeptClasses kept, ClassShapes ofClassPath) {
    this.kept = kept;
    this.shapes = new ClassShapes(ofClassPath);
  }

  /** Returns what is known of these classes and of the class path. */
  public ClassShapes shapes() {
    return shapes;
  }

  /** Takes in the file of a class that the JVM is about to define. */
  public void defining(byte[] file) {
    refuseLinksToRenamed(file);
    ClassShape shape = ClassShape.read(file);
    String name = shape.name().replace('/', '.');
    if (earlier.containsKey(name)) {
      giveUp(name);
    } else if (!present.containsKey(name)) {
      files.put(name, file);
      shapes.add(shape);
    }
  }

  void defined(Class<?> type) {
    if (files.containsKey(type.getName())) {
      present.put(type.getName(), type);
    }
  }

  /**
   * Gives the present process its class for a name that an earlier one has used; null if the JVM
   * must define the file.
   */
  public Class<?> defineAgain(String name, byte[] data, int from, int length) {
    Class<?> type = earlier.get(name);
    if (type == null || renamed.containsKey(name)) {
      return null;
    }
    byte[] file = Arrays.copyOfRange(data, from, from + length);
    if (Arrays.equals(files.get(name), file)) {
      refuseLinksToRenamed(file);
      present.put(name, earlier.remove(name));
      return type;
    }
    // A proxy would implement an interface by its name.
    if (type.isInterface()
        || present.keySet().stream()
            .anyMatch(other -> RenamedClass.mentions(files.get(other), name))) {
      return null;
    }
    RenamedClass other = RenamedClass.define(type, files.size(), file);
    renamed.put(name, other);
    return other.type();
  }

  /** Gives up if a generated file names a renamed class, since the JVM would link the old one. */
  public void refuseLinksToRenamed(byte[] file) {
    for (String name : renamed.keySet()) {
      if (RenamedClass.mentions(file, name)) {
        giveUp(name);
      }
    }
  }

  private void giveUp(String name) {
    Keeping.giveUp(kept, "the program generates " + name + " differently each time");
  }

  /** Returns what the present process has under the name of a class; null if nothing. */
  public Class<?> inPlaceOf(Class<?> type) {
    if (!isOfEarlierProcess(type)) {
      return type;
    }
    RenamedClass other = renamed.get(type.getName());
    return other == null ? null : other.type();
  }

  /** Returns the name by which the JVM knows a class of the present process. */
  String realName(Class<?> type) {
    RenamedClass other = renamed.get(type.getName());
    return other != null && other.type() == type ? other.realName() : type.getName();
  }

  /** Returns whether only earlier processes have defined a class of the loader. */
  public boolean isOfEarlierProcess(Class<?> type) {
    return earlier.containsKey(type.getName());
  }

  void reset() {
    earlier.putAll(present);
    present.clear();
    renamed.clear();
  }
}
