package dev.ordeal.harness.explore;

import dev.ordeal.harness.environment.jvm.Races;
import dev.ordeal.harness.runner.SimulatedTrial;
import java.util.concurrent.atomic.AtomicLong;

/** Searches a cluster with walks and timed faults, and mutates the trials that reach new states. */
final class ClusterStrategy implements Strategy {
  /** Among this many first walks, those of three nodes run first: they cost half as much. */
  private static final long SORTED_WALKS = 24;

  /** After those, one trial in so many switches threads. The first one loads all classes again. */
  private static final long SWITCHES_EVERY = 8;

  private final ExplorationSpace space;
  private final Corpus corpus;
  private final AtomicLong turns = new AtomicLong();
  private final AtomicLong chosen = new AtomicLong();

  ClusterStrategy(ExplorationSpace space, Corpus corpus, long trials) {
    this.space = space;
    this.corpus = corpus;
    corpus.sortFirstWalks(Math.min(SORTED_WALKS, trials), WalkParameters.smallFirst(space));
  }

  @Override
  public SeedPath next() {
    long turn = turns.incrementAndGet();
    if (turn > SORTED_WALKS
        && turn % SWITCHES_EVERY == 0
        && space.isOfJavaPrograms()
        && !space.walkFaults().isEmpty()
        && !isFixed(Races.LOOKING)) {
      return corpus.nextWithSwitches();
    }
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
