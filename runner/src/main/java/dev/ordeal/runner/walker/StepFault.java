package dev.ordeal.runner.walker;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.nemesis.Cluster;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Stands in the history for the time in which the tests' runner carries a step out: it breaks a
 * call, holds one for an overlap, or runs the user's command.
 *
 * @param places the nodes that it hits, or else what stands for them
 * @param effect describes what the step has done so far
 */
record StepFault(
    String family, WalkStep step, List<String> places, Supplier<Optional<String>> effect)
    implements FaultInjection {
  /** Returns the fault of a call. {@code hits} counts the calls that the fault has struck. */
  static StepFault of(WalkStep.AtCall step, List<String> nodes, IntSupplier hits) {
    boolean isOverlap = step instanceof WalkStep.Overlap;
    return new StepFault(
        isOverlap ? WalkStep.Overlap.WORD : WalkStep.BreakCall.FAMILY,
        step,
        nodes,
        () ->
            Optional.of(hits.getAsInt())
                .filter(count -> count > 0)
                .map(count ->
                    (isOverlap ? "the requests overlapped " : "the call was broken ")
                        + Phrases.count(count, "time")));
  }

  @Override
  public String what() {
    return StepText.of(step);
  }

  @Override
  public Map<String, Object> details() {
    return Map.of("nodes", places);
  }

  @Override
  public CompletionStage<Evidence> inject(Cluster cluster) {
    return CompletableFuture.completedFuture(
        Evidence.same(places, Evidence.Status.UNOBSERVED, "it has done nothing yet"));
  }

  @Override
  public Optional<Evidence> effectSoFar() {
    return effect.get().map(words -> Evidence.same(places, Evidence.Status.INSTALLED, words));
  }

  @Override
  public CompletionStage<Evidence> heal(Cluster cluster) {
    return CompletableFuture.completedFuture(
        Evidence.same(places, Evidence.Status.INSTALLED, "it is over"));
  }
}
