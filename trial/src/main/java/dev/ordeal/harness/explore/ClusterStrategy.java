package dev.ordeal.harness.explore;

import dev.ordeal.harness.runner.SimulatedTrial;
import java.util.concurrent.atomic.AtomicLong;

/** Searches a cluster with walks and timed faults, and mutates the trials that reach new states. */
final class ClusterStrategy implements Strategy {
  /** Among this many first walks, those of three nodes run first: they cost half as much. */
  private static final long SORTED_WALKS = 24;

  private final ExplorationSpace space;
  private final Corpus corpus;
  private final AtomicLong chosen = new AtomicLong();

  ClusterStrategy(ExplorationSpace space, Corpus corpus, long trials) {
    this.space = space;
    this.corpus = corpus;
    corpus.sortFirstWalks(Math.min(SORTED_WALKS, trials), WalkParameters.smallFirst(space));
  }

  @Override
  public SeedPath next() {
    return space.walksAt(chosen.incrementAndGet()) ? corpus.nextWalk() : corpus.next();
  }

  @Override
  public Choice trial(SeedPath path) {
    return new Choice(path, path.plan(space));
  }

  @Override
  public void learn(SeedPath path, SimulatedTrial run) {
    corpus.add(path, run.footprint());
  }

  @Override
  public int states() {
    return corpus.states();
  }

  @Override
  public boolean isFixed(String setting) {
    return space.world().containsKey(setting);
  }
}
