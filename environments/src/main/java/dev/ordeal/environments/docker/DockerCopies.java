package dev.ordeal.environments.docker;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.docker.compose.StackCopies;
import dev.ordeal.harness.target.Launch;
import java.time.Duration;
import java.util.Optional;

/** Launches each copy of a Compose stack in a {@link DockerEnvironment} of its own. */
public final class DockerCopies extends StackCopies {
  public DockerCopies(boolean isAlone) {
    super(isAlone);
  }

  @Override
  public Environment environment(boolean onlyCreates, Duration startLimit) {
    return of(new Launch(this, onlyCreates, /* hasKeptData= */ false));
  }

  @Override
  public Environment environmentOnKeptData(Duration startLimit) {
    return of(new Launch(this, /* onlyCreates= */ false, /* hasKeptData= */ true));
  }

  private static Environment of(Launch launch) {
    return new DockerEnvironment(Optional.empty(), Optional.of(launch));
  }
}
