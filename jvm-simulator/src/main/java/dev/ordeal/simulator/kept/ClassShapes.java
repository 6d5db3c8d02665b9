package dev.ordeal.simulator.kept;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The classes of a class path, as far as they are known without loading them. */
public final class ClassShapes {
  private final Function<String, Optional<byte[]>> files;
  private final Map<String, Optional<ClassShape>> shapes;
  private final Map<String, ClassShape> added = new ConcurrentHashMap<>();

  ClassShapes(Function<String, Optional<byte[]>> files) {
    this.files = files;
    this.shapes = new ConcurrentHashMap<>();
  }

  /** Creates a view to which classes can be added. */
  ClassShapes(ClassShapes others) {
    this.files = others.files;
    this.shapes = others.shapes;
  }

  void add(ClassShape shape) {
    added.put(shape.name(), shape);
  }

  /** Returns whether this is the file that the class path has for a class. */
  public boolean has(String name, byte[] file) {
    return files.apply(name).filter(own -> Arrays.equals(own, file)).isPresent();
  }

  /** Finds a class by its name in class files; empty if it is the JDK's, shared or missing. */
  public Optional<ClassShape> find(String name) {
    Optional<ClassShape> shape = shapes.get(name);
    if (shape == null) {
      shape = name.startsWith("java/") ? Optional.empty() : files.apply(name).map(ClassShape::read);
      shapes.put(name, shape);
    }
    return shape.isPresent() ? shape : Optional.ofNullable(added.get(name));
  }

  /** Returns whether a process must initialise the class, for its own sake or for another one's. */
  public boolean hasState(ClassShape shape) {
    return shape.hasInitialiser() || !shape.variables().isEmpty() || inheritsState(shape);
  }

  /** Returns whether a process must initialise one of the class's ancestors before it. */
  public boolean inheritsState(ClassShape shape) {
    return before(shape).stream().anyMatch(this::hasState);
  }

  /** Returns what the JVM initialises before a class, in that order (JVMS 5.5). */
  List<ClassShape> before(ClassShape shape) {
    List<ClassShape> before = new ArrayList<>();
    if (!shape.isInterface()) {
      find(shape.parent()).ifPresent(before::add);
      shape.interfaces().forEach(name -> before.addAll(withDefaults(name)));
    }
    return before;
  }

  /** Returns those among an interface and its ancestors that have default methods, itself last. */
  public List<ClassShape> withDefaults(String name) {
    List<ClassShape> found = new ArrayList<>();
    Optional<ClassShape> shape = find(name).filter(ClassShape::isInterface);
    if (shape.isPresent()) {
      shape.get().interfaces().forEach(each -> found.addAll(withDefaults(each)));
      shape.filter(ClassShape::hasBodies).ifPresent(found::add);
    }
    return found;
  }

  /** Finds the class that declares one of {@link ClassShape#triggers} (JVMS 5.4.3.2). */
  public Optional<ClassShape> declaring(String owner, String member) {
    Optional<ClassShape> shape = find(owner);
    if (shape.isEmpty() || shape.get().triggers().contains(member)) {
      return shape;
    }
    for (String each : shape.get().interfaces()) {
      Optional<ClassShape> found = declaring(each, member);
      if (found.isPresent()) {
        return found;
      }
    }
    return declaring(shape.get().parent(), member);
  }
}
