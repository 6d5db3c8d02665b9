package dev.ordeal.runner.registry;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.local.LocalEnvironment;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.targetapi.file.TargetFile;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Nearest;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Everything that a command line or file can name. A jar adds a target, workload or fault by
 * listing its class in {@code META-INF/services}, as the built-in ones are.
 *
 * @param environments where nodes can run
 * @param targets the systems that can be put on trial
 * @param workloads what clients can do
 * @param faults what can go wrong
 */
public record Registry(
    List<Environment> environments,
    List<Target> targets,
    List<WorkloadPlan> workloads,
    Faults faults) {

  /** Copies the lists. */
  public Registry {
    environments = List.copyOf(environments);
    targets = List.copyOf(targets);
    workloads = List.copyOf(workloads);
  }

  /**
   * Looks through the class path of the current thread.
   *
   * @throws IllegalArgumentException with one line, if a registered class cannot be used or two
   *     have the same name
   */
  public static Registry load() {
    try {
      return new Registry(
          List.of(new SimEnvironment(), new LocalEnvironment(), new DockerEnvironment()),
          all("target", Target.class, Target::name),
          all("workload", WorkloadPlan.class, WorkloadPlan::name),
          Faults.load());
    } catch (ServiceConfigurationError e) {
      String cause = e.getCause() == null ? "" : ": " + e.getCause();
      throw new IllegalArgumentException(
          "a class registered in META-INF/services cannot be used: " + e.getMessage() + cause, e);
    }
  }

  /**
   * The same for another JVM that works for this one: all that can be named, and a target even if
   * nobody has registered it.
   *
   * @param type the class of the target
   * @throws IllegalArgumentException with one line, if it cannot be created there
   */
  public static Registry including(String type) {
    Registry known = load();
    if (known.targets().stream().anyMatch(each -> each.getClass().getName().equals(type))) {
      return known;
    }
    Target target = create(type);
    List<Target> targets = new ArrayList<>(known.targets());
    targets.removeIf(each -> each.name().equals(target.name()));
    targets.add(target);
    return new Registry(known.environments(), targets, known.workloads(), known.faults());
  }

  private static Target create(String type) {
    try {
      Constructor<?> constructor = Class.forName(type).getDeclaredConstructor();
      constructor.setAccessible(true);
      return (Target) constructor.newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          "the simulation runs in another JVM, so "
              + type
              + " needs a constructor without parameters; what varies belongs in its settings",
          e);
    }
  }

  private static <T> List<T> all(String kind, Class<T> type, Function<T, String> name) {
    List<T> all = new ArrayList<>();
    for (T each : ServiceLoader.load(type)) {
      for (T other : all) {
        if (name.apply(each).equals(name.apply(other))) {
          throw new IllegalArgumentException(
              "two %ss are named '%s': %s and %s"
                  .formatted(
                      kind,
                      name.apply(each),
                      other.getClass().getName(),
                      each.getClass().getName()));
        }
      }
      all.add(each);
    }
    return all;
  }

  /**
   * Finds an environment.
   *
   * @throws IllegalArgumentException if it is unknown, with one line that names the nearest
   */
  public Environment environment(String name) {
    return find("environment", environments, Environment::name, name);
  }

  /**
   * Finds a target, or reads it if the name is the path of a YAML file.
   *
   * @throws IllegalArgumentException if it is unknown, with one line that names the nearest
   */
  public Target target(String name) {
    return TargetFile.isPath(name) ? TargetFile.read(name, this::registered) : registered(name);
  }

  private Target registered(String name) {
    return find("target", targets, Unlisted::target, Target::name, name);
  }

  /**
   * Finds a workload.
   *
   * @throws IllegalArgumentException if it is unknown, with one line that names the nearest
   */
  public WorkloadPlan workload(String name) {
    return find("workload", workloads, each -> each, WorkloadPlan::name, name);
  }

  private static <T> T find(
      String kind,
      List<T> listed,
      Function<Unlisted, T> part,
      Function<T, String> nameOf,
      String name) {
    Stream<T> unlisted =
        ServiceLoader.load(Unlisted.class).stream().map(each -> part.apply(each.get()));
    return Stream.concat(listed.stream(), unlisted)
        .filter(each -> nameOf.apply(each).equals(name))
        .findFirst()
        .orElseGet(() -> find(kind, listed, nameOf, name));
  }

  private static <T> T find(String kind, List<T> all, Function<T, String> nameOf, String name) {
    for (T each : all) {
      if (nameOf.apply(each).equals(name)) {
        return each;
      }
    }
    throw new IllegalArgumentException(
        Nearest.unknown(kind, name, all.stream().map(nameOf).toList()));
  }
}
