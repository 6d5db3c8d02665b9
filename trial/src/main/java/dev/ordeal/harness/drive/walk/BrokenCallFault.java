package dev.ordeal.harness.drive.walk;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.walk.StepText;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultInjection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;

/**
 * Stands in the history for the time in which the tests' runner breaks a call, or holds it for an
 * overlap.
 *
 * @param nodes those of the service that is called
 * @param hits says how often the call has been broken so far
 */
record BrokenCallFault(WalkStep.AtCall step, List<String> nodes, IntSupplier hits)
    implements FaultInjection {
  @Override
  public String family() {
    return step instanceof WalkStep.Overlap ? WalkStep.Overlap.WORD : WalkStep.BreakCall.FAMILY;
  }

  @Override
  public String what() {
    return StepText.of(step);
  }

  @Override
  public Map<String, Object> details() {
    return Map.of("nodes", nodes);
  }

  @Override
  public CompletionStage<Evidence> inject(Cluster cluster) {
    return CompletableFuture.completedFuture(
        Evidence.same(nodes, Evidence.Status.UNOBSERVED, "the call has not come"));
  }

  @Override
  public Optional<Evidence> effectSoFar() {
    return Optional.of(hits.getAsInt())
        .filter(count -> count > 0)
        .map(
            count ->
                Evidence.same(
                    nodes,
                    Evidence.Status.INSTALLED,
                    (step instanceof WalkStep.Overlap
                            ? "the requests overlapped "
                            : "the call was broken ")
                        + Phrases.count(count, "time")));
  }

  @Override
  public CompletionStage<Evidence> heal(Cluster cluster) {
    return CompletableFuture.completedFuture(
        Evidence.same(nodes, Evidence.Status.INSTALLED, "all calls pass"));
  }
}
