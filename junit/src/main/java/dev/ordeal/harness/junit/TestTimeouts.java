package dev.ordeal.harness.junit;

import dev.ordeal.harness.world.World;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * JUnit's time-outs of a test. They apply within each run, unless the test takes a world: a fault
 * may last longer than any of them.
 *
 * @param classes the test's class and those around it
 */
record TestTimeouts(List<Class<?>> classes, Method body) {
  private static final String PREFIX = "junit.jupiter.execution.timeout.";
  static final String MODE = PREFIX + "mode";

  private static final List<String> DEFAULTS =
      Stream.concat(
              Stream.of("default"),
              Stream.of(
                      "testable",
                      "test",
                      "testtemplate",
                      "lifecycle",
                      "beforeall",
                      "beforeeach",
                      "aftereach",
                      "afterall")
                  .map(kind -> kind + ".method.default"))
          .map(PREFIX::concat)
          .toList();

  /** Returns whether an annotation limits each run, and so must not limit the whole search. */
  boolean areAnnotatedForRuns() {
    return isAnnotated() && !takesWorld();
  }

  /** Returns the system properties that turn them on inside the simulation. */
  Map<String, String> properties(ExtensionContext test) {
    Map<String, String> properties = new TreeMap<>();
    if (exist(test) && !takesWorld()) {
      properties.put(MODE, "enabled");
      DEFAULTS.forEach(key ->
          test.getConfigurationParameter(key).ifPresent(value -> properties.put(key, value)));
    }
    return properties;
  }

  Optional<String> warning(ExtensionContext test) {
    return Optional.of(
            takesWorld()
                ? "JUnit's time-outs do not apply to the runs of a test that takes the World, since a fault may last longer. Limit a run with @SimulationTest(timeLimit = ...)."
                : "JUnit's time-outs count simulated time here, so they may miss a slow computation.")
        .filter(any -> exist(test));
  }

  private boolean exist(ExtensionContext test) {
    return test.getConfigurationParameter(MODE).filter("disabled"::equalsIgnoreCase).isEmpty()
        && (isAnnotated()
            || DEFAULTS.stream().anyMatch(key -> test.getConfigurationParameter(key).isPresent()));
  }

  private boolean isAnnotated() {
    return Stream.<AnnotatedElement>concat(classes.stream(), called())
        .anyMatch(each -> AnnotationSupport.isAnnotated(each, Timeout.class));
  }

  /** Goes by name, since {@link OwnLibraries} may have loaded Ordeal again. */
  private boolean takesWorld() {
    return called()
        .flatMap(each -> Stream.of(each.getParameterTypes()))
        .anyMatch(each -> each.getName().equals(World.class.getName()));
  }

  private Stream<Executable> called() {
    List<Executable> all = new ArrayList<>(List.of(body));
    for (Class<?> type : classes) {
      all.addAll(List.of(type.getDeclaredConstructors()));
      Stream.of(BeforeAll.class, BeforeEach.class, AfterEach.class, AfterAll.class)
          .flatMap(each -> JunitFeatures.methods(type, each))
          .forEach(all::add);
    }
    return all.stream();
  }
}
