package dev.ordeal.runner.walker;

import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Stands in the history for a fault of pods, which can take longer than the nemesis waits for one.
 *
 * @param effect completes when the fault has been carried out
 */
record PodInjection(WalkStep.OfPods step, String what, CompletableFuture<Evidence.Effect> effect)
    implements FaultInjection {
  @Override
  public String family() {
    return step.kind().word();
  }

  @Override
  public Map<String, Object> details() {
    return Map.of("nodes", List.of(what));
  }

  @Override
  public CompletionStage<Evidence> inject(Cluster cluster) {
    return CompletableFuture.completedFuture(
        Evidence.same(List.of(what), Evidence.Status.UNOBSERVED, "it has begun"));
  }

  @Override
  public Optional<Evidence> effectSoFar() {
    return Optional.ofNullable(effect.getNow(null)).map(seen -> new Evidence(Map.of(what, seen)));
  }

  @Override
  public CompletionStage<Evidence> heal(Cluster cluster) {
    return cluster.start(Set.of(what));
  }
}
