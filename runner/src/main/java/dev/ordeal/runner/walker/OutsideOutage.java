package dev.ordeal.runner.walker;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.egress.Egress;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The connections to a host outside of the stack are refused, and those that exist are reset when
 * they are used.
 */
record OutsideOutage(Egress egress, String what) implements FaultInjection {
  @Override
  public String family() {
    return WalkStep.RefuseHost.WORD;
  }

  @Override
  public Map<String, Object> details() {
    return Map.of("nodes", List.of(what));
  }

  @Override
  public CompletionStage<Evidence> inject(Cluster cluster) {
    egress.beginOutage(what);
    return CompletableFuture.completedFuture(
        seen(Evidence.Status.UNOBSERVED, "it has not been called yet"));
  }

  @Override
  public Optional<Evidence> effectSoFar() {
    return Optional.of(egress.refusedInOutage())
        .filter(count -> count > 0)
        .map(count ->
            seen(
                Evidence.Status.INSTALLED, "Ordeal refused " + Phrases.count(count, "connection")));
  }

  @Override
  public CompletionStage<Evidence> heal(Cluster cluster) {
    egress.endOutage();
    return CompletableFuture.completedFuture(
        seen(Evidence.Status.INSTALLED, "it can be reached again"));
  }

  private Evidence seen(Evidence.Status status, String words) {
    return Evidence.same(List.of(what), status, words);
  }
}
