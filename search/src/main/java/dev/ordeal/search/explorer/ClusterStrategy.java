package dev.ordeal.search.explorer;

import dev.ordeal.runner.SimulatedTrial;
import java.time.Duration;
import java.util.Optional;

/**
 * Searches a cluster with walks and timed faults: by a plan if its nodes are programs, and else by
 * mutating the trials that reach new states.
 */
final class ClusterStrategy implements Strategy {
  private final ExplorationSpace space;
  private final Corpus corpus;
  private final Explorer.Bounds bounds;
  private final Optional<CoveragePlan> plan;

  ClusterStrategy(ExplorationSpace space, Corpus corpus, Explorer.Bounds bounds) {
    this.space = space;
    this.corpus = corpus;
    this.bounds = bounds;
    this.plan = space.isPlanned() ? Optional.of(corpus.plan(space)) : Optional.empty();
  }

  @Override
  public SeedPath next() {
    if (plan.isPresent()) {
      return corpus.nextEarlier().orElseGet(() -> plan.get().next(bounds));
    }
    return space.onlyWalks()
        ? corpus.nextEarlier().orElseGet(() -> corpus.fresh(SeedPath.Kind.WALK))
        : corpus.next();
  }

  @Override
  public boolean isTentative(Choice trial) {
    return plan.isPresent()
        && trial.plan().nodes() == 1
        && space.size(3) > 1
        && !plan.get().hasRunSingleNode();
  }

  @Override
  public String giveUp() {
    plan.orElseThrow().dropSingleNode();
    return "a single node does not serve, so the search tries only clusters";
  }

  @Override
  public void took(SeedPath path, Duration time) {
    planOf(path).ifPresent(each -> each.took(path, time));
  }

  @Override
  public Choice trial(SeedPath path) {
    return new Choice(path, path.plan(space));
  }

  @Override
  public void learn(SeedPath path, SimulatedTrial run) {
    corpus.add(path, run.footprint());
    planOf(path).ifPresent(each -> each.learn(path, run));
  }

  @Override
  public int states() {
    return corpus.states();
  }

  @Override
  public boolean isFixed(String setting) {
    return space.world().containsKey(setting);
  }

  private Optional<CoveragePlan> planOf(SeedPath path) {
    return path.kind() == SeedPath.Kind.CELL ? Optional.empty() : plan;
  }
}
