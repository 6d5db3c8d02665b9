package dev.ordeal.runner.walker;

import dev.ordeal.environments.Containers;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** A machine disappears without closing its connections, and returns with its files. */
record VanishFault(Containers containers, String what) implements FaultInjection {
  @Override
  public String family() {
    return WalkStep.Way.VANISH.fault();
  }

  @Override
  public Map<String, Object> details() {
    return Map.of("nodes", List.of(what));
  }

  @Override
  public CompletionStage<Evidence> inject(Cluster cluster) {
    return containers.silentKill(what);
  }

  @Override
  public CompletionStage<Evidence> heal(Cluster cluster) {
    return cluster.start(Set.of(what));
  }
}
