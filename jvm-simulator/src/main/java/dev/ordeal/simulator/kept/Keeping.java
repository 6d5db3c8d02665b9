package dev.ordeal.simulator.kept;

import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decides whether a process gets the classes of its host's last one. They are kept only during
 * {@link #run}, and not for programs that do what cannot be undone for the next process.
 */
@SuppressWarnings("ReferenceEquality")
public final class Keeping {
  private static final Map<String, KeptClasses> BY_HOST = new HashMap<>();

  /** The sources whose classes cannot be kept. */
  private static final Set<Object> UNFIT = new HashSet<>();

  /** Why the present simulation must be repeated. */
  private static final List<String> OBSTACLES = new ArrayList<>();

  private static final Set<String> KEEPING = new HashSet<>();
  private static final Set<String> REUSING = new HashSet<>();

  /** The values of {@link #BY_HOST}, for the JDK's threads and its innermost methods. */
  private static volatile KeptClasses[] all = {};

  private static boolean on;

  private Keeping() {}

  /** Runs a simulation from its beginning until it is closed. */
  @FunctionalInterface
  public interface Simulating<T, E extends Exception> {
    /** Runs it; may be called again. */
    T run() throws E;
  }

  /**
   * Runs a simulation with kept classes. If that turns out to be impossible for a program, the
   * simulation is stopped and repeated, and this program gets new classes from then on.
   *
   * @param whyNot is told the reason, once for each program
   */
  public static <T, E extends Exception> T run(Simulating<T, E> simulation, Consumer<String> whyNot)
      throws E {
    while (true) {
      on = ClassHeaders.areKnown();
      KEEPING.clear();
      REUSING.clear();
      try {
        T result = simulation.run();
        if (OBSTACLES.isEmpty()) {
          return result;
        }
      } catch (Exception | LinkageError e) {
        if (OBSTACLES.isEmpty()) {
          throw e;
        }
      } finally {
        on = false;

        BY_HOST.values().removeIf(kept -> UNFIT.contains(kept.source()));
        all = BY_HOST.values().toArray(new KeptClasses[0]);
        // Static fields lead to the whole simulation.
        BY_HOST.values().forEach(KeptClasses::reset);
      }
      OBSTACLES.forEach(whyNot);
      OBSTACLES.clear();
    }
  }

  /**
   * Returns the class loader for a host's next process, which must {@link KeptClasses#reset} it if
   * it is a kept one.
   *
   * @param source equal for loaders that load the same classes
   * @param files finds the file of a class that such a loader defines itself
   */
  public static ClassLoader loader(
      String host,
      Object source,
      Supplier<ClassLoader> fresh,
      Function<String, Optional<byte[]>> files) {
    if (!on || UNFIT.contains(source)) {
      return fresh.get();
    }
    KEEPING.add(host);
    KeptClasses kept = BY_HOST.get(host);
    if (kept == null || !kept.source().equals(source)) {
      ClassShapes shapes =
          BY_HOST.values().stream()
              .filter(other -> other.source().equals(source))
              .map(KeptClasses::shapes)
              .findAny()
              .orElseGet(() -> new ClassShapes(files));
      kept = new KeptClasses(fresh.get(), source, shapes);
      BY_HOST.put(host, kept);
      all = BY_HOST.values().toArray(new KeptClasses[0]);
    } else {
      REUSING.add(host);
    }
    return kept.loader();
  }

  /** Returns the hosts of the present simulation whose classes are kept. */
  public static Set<String> keepingHosts() {
    return on ? Set.copyOf(KEEPING) : Set.of();
  }

  /** Returns those on which a process has got the classes of an earlier one. */
  public static Set<String> reusingHosts() {
    return on ? Set.copyOf(REUSING) : Set.of();
  }

  /** Returns the classes of a loader; null unless they are kept. */
  public static KeptClasses of(ClassLoader loader) {
    if (loader != null) {
      for (KeptClasses each : all) {
        if (each.loader() == loader) {
          return each;
        }
      }
    }
    return null;
  }

  /** Stops the simulation, since these classes cannot be kept. */
  public static void giveUp(KeptClasses classes, String why) {
    if (UNFIT.add(classes.source())) {
      OBSTACLES.add(why);
    }
    ThreadLoop loop = CurrentLoop.get();
    if (loop != null) {
      loop.report("classes cannot be kept: " + why);
    }
  }
}
