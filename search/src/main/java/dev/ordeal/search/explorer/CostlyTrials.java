package dev.ordeal.search.explorer;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Keeps large bursts and preempted threads from taking a search's first minutes. One such trial can
 * cost as much as all others together, and its cost is known only afterwards.
 */
final class CostlyTrials {
  /** A large burst has about as many operations as this many walks. */
  private static final int CHEAP_FIRST = 20;

  private final Set<SeedPath> chosen = new HashSet<>();
  private final Account steps = new Account();
  private final Account nanos = new Account();

  private final class Account {
    private int cheapTrials;
    private long cheap;
    private long costly;

    void charge(SeedPath path, long cost) {
      if (chosen.contains(path)) {
        costly += cost;
      } else {
        cheapTrials++;
        cheap += cost;
      }
    }
  }

  void chose(SeedPath path) {
    chosen.add(path);
  }

  void took(SeedPath path, Duration time) {
    nanos.charge(path, time.toNanos());
  }

  void tookSteps(SeedPath path, long count) {
    steps.charge(path, count);
  }

  /**
   * They get a third of the search. With a number of trials, the machine's speed must not count.
   */
  boolean areDue(boolean countsTrials) {
    Account account = countsTrials ? steps : nanos;
    return account.cheapTrials >= CHEAP_FIRST && 2 * account.costly <= account.cheap;
  }
}
