package dev.ordeal.simulator.race;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The classes of a process that tell of their places. That alone does not change a trace.
 *
 * @param own the package of the user's code, with those below it
 * @param libraries whether all other classes do so too
 * @param skipped parts of the names of libraries that never do
 */
public record WatchedClasses(Optional<String> own, boolean libraries, List<String> skipped) {
  public static final WatchedClasses NONE = new WatchedClasses(Optional.empty(), false, List.of());

  private static volatile Function<ClassLoader, WatchedClasses> finder = loader -> NONE;

  /** Called by the loaders' class, on which this package must not depend. */
  public static void findWith(Function<ClassLoader, WatchedClasses> ofLoader) {
    finder = ofLoader;
  }

  /** Returns those of a program's loader. */
  public static WatchedClasses of(ClassLoader loader) {
    return finder.apply(loader);
  }

  /** Returns whether a class is of the user's code. */
  public boolean isOwn(String name) {
    return own.isPresent()
        && (own.get().isEmpty() ? name.indexOf('.') < 0 : name.startsWith(own.get() + "."));
  }

  /** Returns whether a class is watched. */
  public boolean includes(String name) {
    return isOwn(name) || (libraries && !isSkipped(name));
  }

  boolean isSkipped(String name) {
    for (String part : skipped) {
      if (name.contains(part)) {
        return true;
      }
    }
    return false;
  }
}
