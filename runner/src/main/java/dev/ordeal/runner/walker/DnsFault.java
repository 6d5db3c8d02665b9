package dev.ordeal.runner.walker;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.Containers;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A container's DNS queries get no answer. */
record DnsFault(Containers containers, String node) implements FaultInjection {
  @Override
  public String family() {
    return WalkStep.FailDns.WORD;
  }

  @Override
  public String what() {
    return node;
  }

  @Override
  public Map<String, Object> details() {
    return Map.of("nodes", List.of(node));
  }

  @Override
  public CompletionStage<Evidence> inject(Cluster cluster) {
    containers.dropLookUps(node, true);
    return CompletableFuture.completedFuture(
        seen(Evidence.Status.UNOBSERVED, "it has looked up no name yet"));
  }

  @Override
  public Optional<Evidence> effectSoFar() {
    return Optional.of(containers.droppedLookUps(node))
        .filter(count -> count > 0)
        .map(count ->
            seen(Evidence.Status.INSTALLED, Phrases.count(count, "look-up") + " got no answer"));
  }

  @Override
  public CompletionStage<Evidence> heal(Cluster cluster) {
    containers.dropLookUps(node, false);
    return CompletableFuture.completedFuture(
        seen(Evidence.Status.INSTALLED, "its look-ups are no longer dropped"));
  }

  private Evidence seen(Evidence.Status status, String words) {
    return Evidence.same(List.of(node), status, words);
  }
}
