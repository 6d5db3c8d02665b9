package dev.ordeal.harness.junit;

import java.util.List;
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
 *
 * <p>This type is internal.
 */
public final class FixtureFilter implements PostDiscoveryFilter {
  /** Called by JUnit. */
  public FixtureFilter() {}

  @Override
  public FilterResult apply(TestDescriptor visited) {
    if (visited.getUniqueId().getLastSegment().getValue().equals("junit-jupiter")) {
      for (TestDescriptor each : List.copyOf(visited.getDescendants())) {
        if (hasFixture(each)) {
          DetachedTest.move(each, visited);
        }
      }
    }
    return FilterResult.included(null);
  }

  /** A parameterized test stays, since only Jupiter can work out its arguments. */
  private static boolean hasFixture(TestDescriptor test) {
    return !(test instanceof DetachedTest)
        && !test.getUniqueId().toString().contains("template:")
        && test.getSource().orElse(null) instanceof MethodSource source
        && AnnotationSupport.isAnnotated(source.getJavaMethod(), SimulationTest.class)
        && !JunitFeatures.isTemplate(source.getJavaMethod())
        && DetachedTest.classesAround(test).stream().anyMatch(JunitFeatures::hasFixture);
  }
}
