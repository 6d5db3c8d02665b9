package dev.ordeal.environments.docker;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.nemesis.Capability;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A harness in a JVM of its own, so that it can be killed, or find another machine around it. */
public final class ForkedDockerHarness {
  private ForkedDockerHarness() {}

  /** Launches a trial of the given name and stays, or without a name only checks. */
  @SuppressWarnings("SystemOut")
  public static void main(String[] arguments) throws Exception {
    String engines = System.getenv("ORDEAL_ENGINES");
    DockerEnvironment environment =
        new DockerEnvironment()
            .with(engines == null ? Map.of() : Map.of(DockerEnvironment.ENGINES, engines));
    if (arguments.length == 0) {
      try {
        environment.check(new BeaconTarget());
        System.out.println("an engine answers");
      } catch (EnvironmentException e) {
        System.out.println(e.getMessage());
      }
      return;
    }
    environment.launch(
        new BeaconTarget(),
        new ClusterPlan(
            arguments[0], List.of("n1", "n2"), 0, "register", Set.of(Capability.POWER)));
    System.out.println("launched");
    Thread.currentThread().join();
  }

  /** Starts it; its standard output and error are one stream. */
  public static Process start(Map<String, String> environment, String... arguments)
      throws IOException {
    return start(ForkedDockerHarness.class, environment, arguments);
  }

  /** Starts another main class in the same way. */
  public static Process start(Class<?> main, Map<String, String> environment, String... arguments)
      throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        new ArrayList<>(
            List.of(
                java,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(environment);
    return builder.start();
  }
}
