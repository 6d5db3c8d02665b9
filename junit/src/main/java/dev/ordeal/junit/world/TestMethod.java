package dev.ordeal.junit.world;

import dev.ordeal.harness.world.World;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.simulator.DeferredInitialisers;
import dev.ordeal.targetapi.shell.Shell;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A test by its name, so that another JVM can load it anew for each run.
 *
 * @param type the class whose instance runs it; the method may be inherited
 * @param properties the system properties that the build has given it
 * @param junitId the segments of its unique id, if JUnit must run it; else it is called directly
 */
public record TestMethod(
    String type, String method, SortedMap<String, String> properties, List<String> junitId) {
  /**
   * Properties of the JDK and of test runners, and those that libraries leave behind in a plain
   * test. They are withheld, so that a replay sees the same ones.
   */
  private static final Pattern OF_TOOLS =
      Pattern.compile(
          "(test|basedir|localRepository|PID|(LOGGED_)?APPLICATION_NAME|(CONSOLE|FILE)_LOG_\\w+|com\\.zaxxer\\.hikari\\.pool_number)"
              + "|(catalina|jna|jnidispatch|ordeal|java|jdk|sun|os|user|file|path|line|native|stdout"
              + "|stderr|env|maven|surefire|junit|idea|org\\.gradle)\\..*");

  private static final String BEFORE = "org.junit.jupiter.api.BeforeEach";
  private static final String AFTER = "org.junit.jupiter.api.AfterEach";

  private record Call(Object instance, Method method) {
    void run(World world) throws ReflectiveOperationException {
      method.setAccessible(true);
      method.invoke(instance, Collections.nCopies(method.getParameterCount(), world).toArray());
    }
  }

  /** Learns the secrets among the properties, in each JVM. */
  public TestMethod {
    Secrets.learn(properties);
  }

  /** Creates a test that is called directly. */
  public TestMethod(String type, String method, SortedMap<String, String> properties) {
    this(type, method, properties, List.of());
  }

  /** Returns the same test, which JUnit runs by this unique id. */
  public TestMethod runByJunit(String id) {
    return new TestMethod(type, method, properties, List.of(id.split("/", -1)));
  }

  /** Returns the same test, with more system properties. */
  public TestMethod with(Map<String, String> more) {
    SortedMap<String, String> all = new TreeMap<>(properties);
    all.putAll(more);
    return new TestMethod(type, method, all, junitId);
  }

  /** Returns a test with the system properties of this JVM. */
  public static TestMethod of(Class<?> type, String method) {
    SortedMap<String, String> properties = new TreeMap<>();
    System.getProperties().stringPropertyNames().stream()
        .filter(OF_TOOLS.asMatchPredicate().negate())
        .forEach(name -> properties.put(name, System.getProperty(name)));
    return new TestMethod(type.getName(), method, properties);
  }

  /** Returns the first two names of its package. */
  public String organisation() {
    List<String> names = List.of(type.split("\\.", -1));
    return String.join(".", names.subList(0, Math.min(2, names.size() - 1)));
  }

  /** Returns the properties without a secret, as {@code name=value}. */
  List<String> shownProperties() {
    return properties.entrySet().stream()
        .filter(each -> !hasSecret(each))
        .map(each -> each.getKey() + "=" + each.getValue())
        .toList();
  }

  /** Returns these properties as {@code -D} options, except those with a secret. */
  public String options() {
    return shownProperties().stream()
        .map(each -> " " + Shell.quoted("-D" + each))
        .collect(Collectors.joining());
  }

  /** Returns a shell comment that names the properties that {@link #options} leaves out, if any. */
  public String omitted() {
    List<String> names =
        properties.entrySet().stream()
            .filter(TestMethod::hasSecret)
            .map(Map.Entry::getKey)
            .toList();
    return names.isEmpty() ? "" : " # also give the properties " + String.join(", ", names);
  }

  private static boolean hasSecret(Map.Entry<String, String> property) {
    return !Secrets.masked(property.getKey(), property.getValue()).equals(property.getValue());
  }

  /** Runs it with its methods for set-up and tear-down, and returns what it threw. */
  Optional<Throwable> run(ClassLoader classes, World world) {
    properties.forEach(System::setProperty);
    if (!junitId.isEmpty()) {
      return runInJunit(classes, world);
    }
    try {
      List<Object> instances = instances(classes.loadClass(type));

      Object own = instances.get(instances.size() - 1);
      Method body =
          methods(own.getClass()).stream()
              .filter(each -> each.getName().equals(method))
              .filter(each -> List.of(each.getParameterTypes()).equals(List.of(World.class)))
              .findFirst()
              .orElseThrow(() -> new NoSuchMethodException(type + "." + method + "(World)"));

      try {
        for (Call before : calls(instances, BEFORE)) {
          before.run(world);
        }
        new Call(own, body).run(world);
      } catch (InvocationTargetException e) {
        abortBody(world, e.getCause());
        throw e;
      }
      endBody(world);
      List<Call> afterwards = new ArrayList<>(calls(instances, AFTER));
      Collections.reverse(afterwards);
      for (Call after : afterwards) {
        after.run(world);
      }
      return Optional.empty();
    } catch (InvocationTargetException | ExceptionInInitializerError e) {
      return Optional.of(e.getCause());
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      return Optional.of(
          new IllegalStateException(
              "a simulation test needs a constructor without parameters, and methods that take at"
                  + " most a World : "
                  + e,
              e));
    }
  }

  /**
   * Ends the faults that a body has aimed at all servers, so that they do not hit its tear-down.
   */
  public static void endBody(World world) {
    if (((SimulatedWorld) world).test().aimsAtAll()) {
      world.heal();
    }
  }

  /**
   * Hears what the set-up or body has thrown. After an excused error, the servers must still
   * recover.
   */
  public static void abortBody(World world, Throwable thrown) {
    if (((SimulatedWorld) world).test().excuse(thrown)) {
      world.heal();
    }
  }

  @SuppressWarnings("unchecked") // The class is the test's own copy.
  private Optional<Throwable> runInJunit(ClassLoader classes, World world) {
    try {
      for (String segment : junitId) {
        if (segment.startsWith("[class:")) {
          DeferredInitialisers.run(classes.loadClass(segment.replaceAll("^\\[class:|]$", "")));
        }
      }
      DeferredInitialisers.run(classes.loadClass(type));
      Object junit = instances(classes.loadClass("dev.ordeal.harness.junit.SimulatedJunit")).get(0);
      return ((BiFunction<String, World, Optional<Throwable>>) junit)
          .apply(String.join("/", junitId), world);
    } catch (InvocationTargetException e) {
      return Optional.of(e.getCause());
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      return Optional.of(new IllegalStateException("JUnit cannot start in the simulation", e));
    }
  }

  /** Returns instances of the enclosing classes, outermost first, and then one of the class. */
  private static List<Object> instances(Class<?> type) throws ReflectiveOperationException {
    boolean inner = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
    List<Object> instances = inner ? instances(type.getEnclosingClass()) : new ArrayList<>();
    Constructor<?> constructor =
        inner
            ? type.getDeclaredConstructor(type.getEnclosingClass())
            : type.getDeclaredConstructor();
    constructor.setAccessible(true);
    instances.add(
        inner
            ? constructor.newInstance(instances.get(instances.size() - 1))
            : constructor.newInstance());
    return instances;
  }

  private static List<Call> calls(List<Object> instances, String annotation) {
    return instances.stream()
        .flatMap(instance ->
            methods(instance.getClass()).stream()
                .filter(each -> has(each, annotation))
                .map(each -> new Call(instance, each)))
        .toList();
  }

  private static boolean has(Method method, String annotation) {
    return Stream.of(method.getAnnotations())
        .map(Annotation::annotationType)
        .anyMatch(each -> each.getName().equals(annotation));
  }

  /**
   * Returns inherited methods first, and sorts those of one class because reflection has no fixed
   * order.
   */
  private static List<Method> methods(Class<?> type) {
    List<Method> all = new ArrayList<>();
    Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .forEach(parent -> all.addAll(methods(parent)));
    for (Method own :
        Stream.of(type.getDeclaredMethods())
            .sorted(Comparator.comparing(Method::toString))
            .toList()) {
      all.removeIf(each ->
          each.getName().equals(own.getName())
              && List.of(each.getParameterTypes()).equals(List.of(own.getParameterTypes())));
      all.add(own);
    }
    return all;
  }
}
