package dev.ordeal.harness.explore;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the next trial: one of an earlier exploration, a fresh seed, or a mutation of a trial
 * that reached new protocol states. Thread-safe.
 */
public final class Corpus {
  /** The number of mutations of each trial that reached new states. */
  private static final int MUTATIONS = 3;

  /** Beyond this many waiting mutations the oldest are dropped. */
  private static final int WAITING_MAX = 10_000;

  /** Limits the length of a seed path, and with it the memory of the corpus. */
  private static final int DEPTH_MAX = 50;

  /** Walks and timed trials have one each, so that the many of one kind do not starve the other. */
  private final class Pool {
    private final BitSet seen = new BitSet();
    private final Deque<SeedPath> promising = new ArrayDeque<>();
    private final SeedPath.Kind kind;
    private long nextSeed;
    private long handedOut;

    Pool(SeedPath.Kind kind, long firstSeed) {
      this.kind = kind;
      this.nextSeed = firstSeed;
    }

    /** Returns a mutation once in so many trials, if one is waiting. */
    SeedPath next(int every) {
      return handedOut++ % every != 0 || promising.isEmpty() ? fresh() : promising.removeLast();
    }

    SeedPath fresh() {
      SeedPath path = new SeedPath(nextSeed, List.of(), kind);
      nextSeed += step;
      return path;
    }
  }

  private final Pool timed;
  private final Pool walks;
  private final Pool races;
  private final long step;
  private final Deque<SeedPath> earlier;
  private final Set<SeedPath> fruitful = new LinkedHashSet<>();
  private final List<SeedPath> firstWalks = new ArrayList<>();
  private boolean hasSorted;
  private int earlierEvery = 1;
  private long turns;

  Corpus(long firstSeed) {
    this(firstSeed, 1, List.of());
  }

  /**
   * Creates a corpus.
   *
   * @param step the distance between fresh seeds; other machines take the seeds in between
   * @param earlier trials to run first
   */
  public Corpus(long firstSeed, long step, Collection<SeedPath> earlier) {
    this.timed = new Pool(SeedPath.Kind.TIMED, firstSeed);
    this.walks = new Pool(SeedPath.Kind.WALK, firstSeed);
    this.races = new Pool(SeedPath.Kind.RACES, firstSeed);
    this.step = step;
    this.earlier = new ArrayDeque<>(earlier);
  }

  /** Runs a new trial after each earlier one, so that a large corpus cannot use up a budget. */
  public synchronized void alternate() {
    earlierEvery = 2;
  }

  private boolean isTurnOfEarlier() {
    return !earlier.isEmpty() && turns++ % earlierEvery == 0;
  }

  /** Returns the next trial: alternately a fresh seed and a mutation, if one is waiting. */
  public synchronized SeedPath next() {
    if (isTurnOfEarlier()) {
      return earlier.removeFirst();
    }
    return timed.next(2);
  }

  /** Returns the next walk, unless a trial of an earlier exploration is due. */
  synchronized SeedPath nextWalk() {
    if (isTurnOfEarlier()) {
      return earlier.removeFirst();
    }
    return firstWalks.isEmpty() ? walks.next(4) : firstWalks.remove(0);
  }

  /** Returns the next walk that switches threads. */
  synchronized SeedPath nextWithSwitches() {
    return races.next(4);
  }

  /**
   * Sorts the first {@code count} walks. A search that goes on with this corpus keeps that order.
   */
  synchronized void sortFirstWalks(long count, Comparator<SeedPath> order) {
    if (!hasSorted) {
      hasSorted = true;
      Stream.generate(walks::fresh).limit(count).sorted(order).forEach(firstWalks::add);
    }
  }

  /**
   * Returns the trials to begin with next time: those that reached new states, and earlier ones
   * that have not run yet.
   */
  public synchronized List<SeedPath> fruitful() {
    List<SeedPath> all = new ArrayList<>(earlier);
    all.addAll(fruitful);
    return all;
  }

  /** Adds the states that a trial reached; if some are new, queues mutations of the trial. */
  public synchronized void add(SeedPath path, BitSet coverage) {
    Pool pool = path.kind() == SeedPath.Kind.RACES ? races : path.walks() ? walks : timed;
    BitSet fresh = (BitSet) coverage.clone();
    fresh.andNot(pool.seen);
    if (fresh.isEmpty()) {
      return;
    }
    pool.seen.or(fresh);
    if (path.kind() == SeedPath.Kind.PROBE) {
      return;
    }
    fruitful.add(path);
    if (path.changes().size() >= DEPTH_MAX) {
      return;
    }
    for (int change = 1; change <= MUTATIONS; change++) {
      pool.promising.addLast(path.changed(change));
    }
    while (pool.promising.size() > WAITING_MAX) {
      pool.promising.removeFirst();
    }
  }

  /** Returns the number of waiting mutations. */
  synchronized int waiting() {
    return timed.promising.size() + walks.promising.size();
  }

  /** Returns the number of different states reached so far. */
  public synchronized int states() {
    BitSet all = (BitSet) timed.seen.clone();
    all.or(walks.seen);
    all.or(races.seen);
    return all.cardinality();
  }
}
