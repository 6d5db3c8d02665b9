package dev.ordeal.harness.junit;

import dev.ordeal.harness.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Lets the project's own JUnit run one test inside the simulation. It is loaded by name, with the
 * classes of the test.
 */
final class SimulatedJunit implements BiFunction<String, World, Optional<Throwable>> {
  /** Returns what the test with this unique id threw. */
  @Override
  public Optional<Throwable> apply(String id, World world) {
    SimulationExtension.enter(world);
    List<Throwable> thrown = new ArrayList<>();
    LauncherConfig bare =
        LauncherConfig.builder()
            .enableLauncherSessionListenerAutoRegistration(false)
            .enableLauncherDiscoveryListenerAutoRegistration(false)
            .enablePostDiscoveryFilterAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false)
            .build();
    LauncherFactory.create(bare)
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectUniqueId(id))
                .configurationParameters(detectingResolver())
                // Conditions apply outside, to the whole search.
                .configurationParameter("junit.jupiter.conditions.deactivate", "*")
                .configurationParameter(
                    TestTimeouts.MODE, System.getProperty(TestTimeouts.MODE, "disabled"))
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                .configurationParameter("junit.platform.stacktrace.pruning.enabled", "false")
                .build(),
            new TestExecutionListener() {
              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                result.getThrowable().ifPresent(thrown::add);
              }
            });
    if (!SimulationExtension.hasRunBody()) {
      thrown.add(
          new IllegalStateException(
              "JUnit did not run "
                  + id
                  + " in the simulation: its arguments must not depend on the environment"));
    }
    return thrown.stream().findFirst();
  }

  /** Adds the {@link WorldResolver} to the extensions that the project lets JUnit detect. */
  private static Map<String, String> detectingResolver() {
    String prefix = "junit.jupiter.extensions.autodetection.";
    ConfigurationParameters project =
        LauncherDiscoveryRequestBuilder.request().build().getConfigurationParameters();
    String own = WorldResolver.class.getName();
    String included =
        project.getBoolean(prefix + "enabled").orElse(false)
            ? project.get(prefix + "include").map(others -> others + "," + own).orElse("*")
            : own;
    return Map.of(prefix + "enabled", "true", prefix + "include", included);
  }
}
