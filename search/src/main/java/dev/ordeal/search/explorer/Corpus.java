package dev.ordeal.search.explorer;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
  private final Map<SeedPath.Kind, Long> drawn = new EnumMap<>(SeedPath.Kind.class);
  private final long firstSeed;
  private final long step;
  private final Deque<SeedPath> earlier;
  private final Set<SeedPath> fruitful = new LinkedHashSet<>();
  private Optional<CoveragePlan> plan = Optional.empty();
  private long handedOut;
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
    this.firstSeed = firstSeed;
    this.step = step;
    this.earlier = new ArrayDeque<>(earlier);
  }

  /**
   * Creates the corpus of a search. Nearby first seeds begin far apart, or their searches would
   * share nearly all trials. A search of one trial runs the seed itself.
   */
  public static Corpus of(Explorer.Bounds bounds, long step, Collection<SeedPath> earlier) {
    // The golden ratio spreads any run of numbers evenly. Whole steps keep shards apart.
    long skipped =
        bounds.seeds() == 1
            ? 0
            : Math.floorMod((bounds.firstSeed() - 1) * 618_033_989, 1_000_000_000);
    return new Corpus(bounds.firstSeed() + skipped * step, step, earlier);
  }

  /** Returns its plan for a space that has one, with what a probe of this length has shown. */
  public Optional<CoveragePlan> planAfter(
      Optional<SystemProbe> probe, Duration took, ExplorationSpace space) {
    if (!space.isPlanned()) {
      return Optional.empty();
    }
    probe.ifPresent(plan(space)::learn);
    probe.ifPresent(done -> plan(space).took(done.path(), took));
    return Optional.of(plan(space));
  }

  /** Runs a new trial after each earlier one, so that a large corpus cannot use up a budget. */
  public synchronized void alternate() {
    earlierEvery = 2;
  }

  /** Returns a trial of an earlier exploration, if one is due. */
  synchronized Optional<SeedPath> nextEarlier() {
    return !earlier.isEmpty() && turns++ % earlierEvery == 0
        ? Optional.of(earlier.removeFirst())
        : Optional.empty();
  }

  /** Returns the next trial: alternately a fresh seed and a mutation, if one is waiting. */
  public synchronized SeedPath next() {
    return nextEarlier()
        .orElseGet(() ->
            handedOut++ % 2 != 0 || promising.isEmpty()
                ? fresh(SeedPath.Kind.TIMED)
                : promising.removeLast());
  }

  synchronized SeedPath fresh(SeedPath.Kind kind) {
    return new SeedPath(firstSeed + step * (drawn.merge(kind, 1L, Long::sum) - 1), List.of(), kind);
  }

  /**
   * Returns the plan that chooses among its fresh seeds. A search that goes on with this corpus
   * keeps it.
   */
  public synchronized CoveragePlan plan(ExplorationSpace space) {
    if (plan.isEmpty()) {
      plan = Optional.of(new CoveragePlan(space, this::fresh));
    }
    return plan.get();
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

    BitSet fresh = (BitSet) coverage.clone();
    fresh.andNot(seen);
    if (fresh.isEmpty()) {
      return;
    }
    seen.or(fresh);
    if (plan.isPresent() || path.kind() == SeedPath.Kind.PROBE) {
      return;
    }
    fruitful.add(path);
    if (path.walks() || path.changes().size() >= DEPTH_MAX) {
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
  public synchronized int states() {
    return seen.cardinality();
  }
}
