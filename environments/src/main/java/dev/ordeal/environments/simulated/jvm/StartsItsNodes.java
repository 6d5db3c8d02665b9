package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.harness.target.Server;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A target whose cluster begins empty, since a test starts the nodes through a {@link TestBed}. */
public interface StartsItsNodes extends Target {
  /** Returns the target as a test; empty if it is an ordinary cluster. */
  static Optional<StartsItsNodes> of(Target target) {
    return TargetAbilities.of(target).find(StartsItsNodes.class);
  }

  /** Returns the options that turn {@code assert} on in the test's own process. */
  List<String> assertions();

  /** Returns the class path of the test's own process. */
  default List<Path> classes() {
    return Server.projectClassPath().entries();
  }

  /** Returns the class of the test. A node that has it runs the project with its libraries. */
  default String testClass() {
    return getClass().getName();
  }

  /** Returns the package that has the project's own code. */
  default String organisation() {
    return getClass().getPackageName();
  }
}
