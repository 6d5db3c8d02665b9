package dev.ordeal.search.explorer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The stalls that a search has seen, and has not yet waited out. Such a wait costs as much as many
 * trials, so a system that often stalls would otherwise get little search for wrong answers.
 * Thread-safe.
 */
final class PostponedStalls {
  /** The waits may take one part in this many of a search. */
  static final int PARTS = 3;

  /** About how many times as long as its trial a wait takes. */
  private static final int COST_OF_WAIT = 3;

  private final List<FirstRun> waiting = new ArrayList<>();

  synchronized void add(FirstRun stalled) {
    waiting.add(stalled);
  }

  /** Returns whether the wait for a stall would stay within its part of the time so far. */
  static boolean isEarned(FirstRun stalled, Duration earlierWaits, Duration searched) {
    Duration all = earlierWaits.plus(stalled.time().multipliedBy(COST_OF_WAIT));
    return all.multipliedBy(PARTS).compareTo(searched) <= 0;
  }

  synchronized Optional<FirstRun> take(Predicate<FirstRun> isDue) {
    Optional<FirstRun> next = waiting.stream().filter(isDue).findFirst();
    next.ifPresent(waiting::remove);
    return next;
  }
}
