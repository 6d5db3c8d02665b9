package dev.ordeal.search.explorer;

import dev.ordeal.harness.TrialException;
import java.time.Duration;

/** The time that a search spends on repeating its suspects, over all threads. Thread-safe. */
final class Confirmations {
  private final Duration limit;
  private int running;
  private long spentNanos;
  private long countedAt;

  Confirmations(Duration limit) {
    this.limit = limit;
  }

  <T> T timing(SearchRunner.Work<T> work) throws TrialException {
    count(1);
    try {
      return work.run();
    } finally {
      count(-1);
    }
  }

  private synchronized Duration count(int change) {
    long now = System.nanoTime();
    spentNanos += running * (now - countedAt);
    countedAt = now;
    running += change;
    return Duration.ofNanos(spentNanos);
  }

  Duration spent() {
    return count(0);
  }

  boolean hasTimeLeft() {
    return spent().compareTo(limit) < 0;
  }
}
