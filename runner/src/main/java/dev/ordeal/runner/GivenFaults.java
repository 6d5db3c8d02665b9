package dev.ordeal.runner;

import dev.ordeal.runner.walk.Walk;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Optional;

/** The lines of a scenario whose target is {@link SelfDriven}, and injects them itself. */
record GivenFaults(List<WalkStep> lines) implements Walk {
  @Override
  public Steps begin(Position position) {
    return Optional::empty;
  }

  /** The target names each fault that did not land. */
  @Override
  public boolean hasFaults() {
    return false;
  }

  @Override
  public boolean drivesClients() {
    return false;
  }
}
