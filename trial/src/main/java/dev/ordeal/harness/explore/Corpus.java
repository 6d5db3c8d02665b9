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

  private final BitSet seen = new BitSet();
  private final Deque<SeedPath> promising = new ArrayDeque<>();
  private final long step;
  private final Deque<SeedPath> earlier;
  private final Set<SeedPath> fruitful = new LinkedHashSet<>();
  private final List<SeedPath> firstWalks = new ArrayList<>();
  private boolean hasSorted;
  private long nextSeed;
  private long nextWalk;
  private long handedOut;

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
    this.nextSeed = firstSeed;
    this.nextWalk = firstSeed;
    this.step = step;
    this.earlier = new ArrayDeque<>(earlier);
  }

  /** Returns the next trial: alternately a fresh seed and a mutation, if one is waiting. */
  synchronized SeedPath next() {
    if (!earlier.isEmpty()) {
      return earlier.removeFirst();
    }
    handedOut++;
    return promising.isEmpty() || handedOut % 2 == 0
        ? SeedPath.of(freshSeed())
        : promising.removeLast();
  }

  /** Returns the next walk, once all trials of an earlier exploration have run. */
  synchronized SeedPath nextWalk() {
    if (!earlier.isEmpty()) {
      return earlier.removeFirst();
    }
    return firstWalks.isEmpty() ? freshWalk() : firstWalks.remove(0);
  }

  /**
   * Sorts the first {@code count} walks. A search that goes on with this corpus keeps that order.
   */
  synchronized void sortFirstWalks(long count, Comparator<SeedPath> order) {
    if (!hasSorted) {
      hasSorted = true;
      Stream.generate(this::freshWalk).limit(count).sorted(order).forEach(firstWalks::add);
    }
  }

  private SeedPath freshWalk() {
    SeedPath walk = SeedPath.ofWalk(nextWalk);
    nextWalk += step;
    return walk;
  }

  private long freshSeed() {
    long seed = nextSeed;
    nextSeed += step;
    return seed;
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
  synchronized void add(SeedPath path, BitSet coverage) {
    BitSet fresh = (BitSet) coverage.clone();
    fresh.andNot(seen);
    if (fresh.isEmpty()) {
      return;
    }
    seen.or(fresh);
    if (path.walks()) {
      return;
    }
    fruitful.add(path);
    if (path.changes().size() >= DEPTH_MAX) {
      return;
    }
    for (int change = 1; change <= MUTATIONS; change++) {
      promising.addLast(path.changed(change));
    }
    while (promising.size() > WAITING_MAX) {
      promising.removeFirst();
    }
  }

  /** Returns the number of waiting mutations. */
  synchronized int waiting() {
    return promising.size();
  }

  /** Returns the number of different states reached so far. */
  synchronized int states() {
    return seen.cardinality();
  }
}
