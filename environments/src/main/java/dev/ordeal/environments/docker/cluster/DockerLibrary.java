package dev.ordeal.environments.docker.cluster;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.target.Library;
import java.util.Optional;

/**
 * Says whether the program has Testcontainers, without which most classes here cannot be loaded.
 */
public final class DockerLibrary {
  private static final Library TESTCONTAINERS =
      new Library(
          "org.testcontainers:testcontainers:2.0.5",
          "org.testcontainers.containers.ContainerState");

  private DockerLibrary() {}

  /** Returns one line that names the dependency to add; empty if it is there. */
  public static Optional<String> missing() {
    return TESTCONTAINERS.missing("a trial in containers");
  }

  public static void require() throws EnvironmentException {
    Optional<String> missing = missing();
    if (missing.isPresent()) {
      throw new EnvironmentException(missing.get());
    }
  }
}
