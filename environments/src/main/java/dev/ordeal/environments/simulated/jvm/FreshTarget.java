package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.DescribedTarget;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.simulator.ProgramClasses;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Loads a target again for each trial, with the client library that it uses. So its clients run in
 * virtual time, and no trial sees what an earlier one left in static fields.
 */
public final class FreshTarget {
  static final String CLIENTS = "clients";

  private static final String ORDEAL = "dev.ordeal.";

  /** A built-in target can be a role of another one. */
  private static final String OF_SYSTEMS = ORDEAL + "target.";

  /** Extensions of JUnit and Logback must see the copy of these that the test has. */
  static final List<String> EXTENSIONS =
      List.of(
          ORDEAL + "harness.junit.", ORDEAL + "testing.", ORDEAL + "targetapi.log.QuietLogging");

  /** Logging stays outside, so that clients log where the harness does. */
  private static final List<String> LOGGING = List.of("org.slf4j.", "ch.qos.logback.");

  /**
   * These classes read the clock and return Jackson objects, so they are loaded with the client.
   */
  static final List<String> OF_CLIENTS =
      List.of(ORDEAL + "harness.target.JsonHttp", ORDEAL + "targetapi.request.SingleRequest");

  /** The classes that are not loaded again for a target whose names begin with {@code own}. */
  private record Shared(List<String> own) implements Predicate<String> {
    @Override
    public boolean test(String name) {
      return (name.startsWith(ORDEAL)
              && own.stream().noneMatch(name::startsWith)
              && !name.startsWith(OF_SYSTEMS)
              && OF_CLIENTS.stream().noneMatch(name::startsWith))
          || LOGGING.stream().anyMatch(name::startsWith);
    }
  }

  private FreshTarget() {}

  /**
   * Returns the same target, with classes of its own.
   *
   * @param libraries what its clients need besides this JVM's class path
   */
  static Target of(Target target, List<Path> libraries) throws EnvironmentException {
    Optional<ComposeTarget> compose = ComposeTarget.of(target);
    if (compose.isPresent()) {
      return compose.get().withClients(of(compose.get().clients(), libraries)).joining();
    }
    if (!Judge.of(target).hasClients()) {
      return target; // It has no clients.
    }
    Class<?> type = target.getClass();
    Optional<DescribedTarget> file = described(target);
    Optional<Target> borrowed = file.flatMap(DescribedTarget::borrowedClients);
    List<String> own =
        Stream.concat(Stream.of(target), borrowed.stream())
            .map(each -> each.getClass().getPackageName() + ".")
            .toList();
    List<Path> classPath =
        Stream.concat(libraries.stream(), ClassPath.ofThisProgram().entries().stream()).toList();
    ProgramClasses classes =
        ProgramClasses.of(CLIENTS, classPath, type.getClassLoader(), new Shared(own));
    try {
      return file.isPresent()
          ? file.get()
              .loadedBy(
                  classes,
                  borrowed.isPresent() ? Optional.of(makeAgain(borrowed.get(), classes)) : borrowed)
          : makeAgain(target, classes);
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      throw new EnvironmentException(
          "target "
              + target.name()
              + " cannot be simulated: its class needs a public constructor without parameters, or"
              + " must be a record of numbers and texts",
          e);
    }
  }

  static Optional<DescribedTarget> described(Target target) {
    return TargetAbilities.of(target).find(DescribedTarget.class);
  }

  private static Target makeAgain(Target target, ClassLoader classes)
      throws ReflectiveOperationException {
    Class<?> again = classes.loadClass(target.getClass().getName());
    return isCopied(target.getClass())
        ? copy(target, again)
        : ((Target) again.getDeclaredConstructor().newInstance()).with(target.settings().changes());
  }

  /** Returns the class loader for a test's body, which also loads the logging libraries anew. */
  static ProgramClasses classesOfTest(List<Path> classPath) {
    return ProgramClasses.of(
        TestBed.HOST,
        classPath,
        FreshTarget.class.getClassLoader(),
        name ->
            name.startsWith(ORDEAL)
                && EXTENSIONS.stream().noneMatch(name::startsWith)
                && !name.startsWith(OF_SYSTEMS));
  }

  /** Returns whether a class is a record that is made again from its components. */
  public static boolean isCopied(Class<?> type) {
    return type.isRecord()
        && (Stream.of(type.getDeclaredConstructors())
                .noneMatch(each -> each.getParameterCount() == 0)
            || Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .allMatch(each -> each.isPrimitive() || each == String.class));
  }

  /** Copies a record into its class as it was loaded again. */
  private static Target copy(Target target, Class<?> again) throws ReflectiveOperationException {
    RecordComponent[] components = target.getClass().getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    for (int i = 0; i < components.length; i++) {
      types[i] = components[i].getType();
      components[i].getAccessor().setAccessible(true);
      values[i] = components[i].getAccessor().invoke(target);
    }
    Constructor<?> constructor = again.getDeclaredConstructor(types);
    constructor.setAccessible(true);
    return (Target) constructor.newInstance(values);
  }
}
