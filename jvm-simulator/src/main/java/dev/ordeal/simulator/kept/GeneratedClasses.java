package dev.ordeal.simulator.kept;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The classes that a program has defined in a kept loader. The JVM cannot forget them. So each is
 * hidden from a later process until that defines it again, from the same file.
 */
public final class GeneratedClasses {
  private final KeptClasses kept;
  private final ClassShapes shapes;

  // All three go by the names that Class.getName gives.
  private final Map<String, byte[]> files = new ConcurrentHashMap<>();
  private final Map<String, Class<?>> present = new ConcurrentHashMap<>();
  private final Map<String, Class<?>> earlier = new ConcurrentHashMap<>();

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
    ClassShape shape = ClassShape.read(file);
    String name = shape.name().replace('/', '.');
    if (earlier.containsKey(name)) {
      Keeping.giveUp(kept, "the program generates " + name + " differently each time");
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
   * Gives the present process the class that an earlier one defined from this file; null if there
   * is none.
   */
  public Class<?> defineAgain(String name, byte[] data, int from, int length) {
    Class<?> type = earlier.get(name);
    if (type == null
        || !Arrays.equals(files.get(name), Arrays.copyOfRange(data, from, from + length))) {
      return null;
    }
    present.put(name, earlier.remove(name));
    return type;
  }

  /** Returns whether only earlier processes have defined a class of the loader. */
  public boolean isOfEarlierProcess(Class<?> type) {
    return earlier.containsKey(type.getName());
  }

  void reset() {
    earlier.putAll(present);
    present.clear();
  }
}
