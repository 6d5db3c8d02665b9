package dev.ordeal.harness.junit;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Keeps JUnit from setting up the class of a simulation test outside the simulation, which would
 * start its containers and its Spring context for real. No extension can prevent that, so this
 * filter moves such tests out of their class's node in JUnit's tree. The launcher applies it before
 * the filters of the build, which then see the moved tests.
 */
public final class FixtureFilter implements PostDiscoveryFilter {
  private static final String QUARKUS =
      "@QuarkusTest cannot be simulated, since Quarkus builds the application and calls the test itself."
          + " Package the application, and start it in a class without Quarkus' annotations:"
          + " world.start(\"app\", Server.command(\"java\", \"-jar\", \"/absolute/path/quarkus-run.jar\").port(8080)).";

  /** Called by JUnit. */
  public FixtureFilter() {}

  @Override
  public FilterResult apply(TestDescriptor visited) {
    if (visited.getUniqueId().getLastSegment().getValue().equals("junit-jupiter")) {
      for (TestDescriptor each : List.copyOf(visited.getDescendants())) {
        if (isTakenByQuarkus(each)) {
          DetachedTest.move(each, visited, Optional.of(QUARKUS));
        } else if (runsDetached(each)) {
          detach(each, visited);
        }
      }
    }
    return FilterResult.included(null);
  }

  private static void detach(TestDescriptor test, TestDescriptor engine) {
    Method body = ((MethodSource) test.getSource().orElseThrow()).getJavaMethod();
    List<Class<?>> classes = DetachedTest.classesAround(test);
    Optional<String> refusal = refusal(test, body, classes);
    if (refusal.isPresent() && classes.stream().noneMatch(JunitFeatures::usesContainers)) {
      return; // Its set-up outside starts no container.
    }
    if (test.isTest() && JunitFeatures.isTemplate(body)) {
      test.removeFromHierarchy(); // JUnit has also found it as a template.
    } else {
      DetachedTest.move(test, engine, refusal);
    }
  }

  /** Returns why JUnit cannot work out a test's arguments without setting its class up. */
  private static Optional<String> refusal(
      TestDescriptor test, Method body, List<Class<?>> classes) {
    String words =
        "@%s cannot be simulated in %s, since setting the class up for its arguments would start containers on Docker: %s.";
    String name = classes.get(0).getSimpleName() + "." + body.getName();
    if (test.getUniqueId().toString().contains("class-template:")) {
      return Optional.of(words.formatted("ParameterizedClass", name, "use @ParameterizedTest"));
    }
    return JunitFeatures.sourceInOwnClass(body)
        .filter(source -> classes.stream().anyMatch(JunitFeatures::isSetUpBeforeArguments))
        .map(source -> words.formatted(source, name, "take them from another class"));
  }

  private static boolean runsDetached(TestDescriptor test) {
    return !(test instanceof DetachedTest)
        && test.getSource().orElse(null) instanceof MethodSource source
        && AnnotationSupport.isAnnotated(source.getJavaMethod(), SimulationTest.class)
        && (DetachedTest.classesAround(test).stream().anyMatch(JunitFeatures::hasFixture)
            || new TestTimeouts(DetachedTest.classesAround(test), source.getJavaMethod())
                .areAnnotatedForRuns());
  }

  private static boolean isTakenByQuarkus(TestDescriptor test) {
    return !(test instanceof DetachedTest)
        && test.getSource().orElse(null) instanceof MethodSource source
        && JunitFeatures.isSimulated(source.getJavaMethod())
        && DetachedTest.classesAround(test).stream()
            .flatMap(JunitFeatures::extensions)
            .anyMatch(each -> each.getName().startsWith("io.quarkus.test.junit."));
  }
}
