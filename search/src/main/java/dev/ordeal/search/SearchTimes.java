package dev.ordeal.search;

import dev.ordeal.report.search.SearchRecord;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Where the real time of a search goes. Thread-safe. */
final class SearchTimes {
  enum Phase {
    START,
    KNOWN_SCENARIOS,
    PROBE,
    NEW_TRIALS,
    REPEATS,
    SHRINKING,
    EXPLAINING
  }

  private final Map<Phase, Long> nanos = new EnumMap<>(Phase.class);
  private Phase present = Phase.START;
  private long sinceNanos;

  SearchTimes(Duration preparation) {
    sinceNanos = System.nanoTime() - preparation.toNanos();
  }

  synchronized void enter(Phase next) {
    long now = System.nanoTime();
    nanos.merge(present, now - sinceNanos, Long::sum);
    sinceNanos = now;
    present = next;
  }

  /** Repeats run between new trials, so this moves their time from that phase to their own. */
  synchronized void repeated(Duration time) {
    nanos.merge(Phase.REPEATS, time.toNanos(), Long::sum);
    nanos.merge(Phase.NEW_TRIALS, -time.toNanos(), Long::sum);
  }

  synchronized List<SearchRecord.Phase> phases() {
    enter(present);
    return nanos.entrySet().stream()
        .map(each ->
            new SearchRecord.Phase(
                each.getKey().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                Math.max(0, each.getValue()) / 1_000_000))
        .toList();
  }
}
