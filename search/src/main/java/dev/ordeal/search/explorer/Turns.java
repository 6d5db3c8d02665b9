package dev.ordeal.search.explorer;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which sort of trial comes next. The sorts take turns in proportion to their weights, so
 * rare ones begin late. A trial that takes more work than a usual walk uses up several turns.
 */
final class Turns {
  /** One trial whose nodes spin must not keep its sort out for the rest of a search. */
  private static final int MOST_PER_TRIAL = 8;

  enum Turn {
    /** A small walk with the usual operations, which goes deep into a few faults. */
    USUAL(9),
    ELECTIONS(12),
    /** The trial with the most untried items, as a sweep. */
    UNTRIED(7),
    /** A cheap sweep, which shows recovery bugs that replicas would hide. */
    SINGLE_NODE(5),
    ANY_WALK(2),
    SWITCHES(2),
    TIMED(1);

    private final int weight;

    Turn(int weight) {
      this.weight = weight;
    }
  }

  /**
   * One extra usual walk comes first, because a slow system may get no second trial, and a walk of
   * elections aims at no events.
   */
  private final Map<Turn, Double> used = new EnumMap<>(Map.of(Turn.USUAL, -1.0));

  private final LongSummaryStatistics usualWork = new LongSummaryStatistics();

  /** A sort that is not yet allowed keeps its turn for later. */
  Turn take(Predicate<Turn> isAllowed) {
    Turn turn =
        Collections.min(
            Stream.of(Turn.values()).filter(isAllowed).toList(),
            Comparator.comparingDouble(each -> (used.getOrDefault(each, 0.0) + 1) / each.weight));
    used.merge(turn, 1.0, Double::sum);
    return turn;
  }

  /** Notes a trial's scheduling steps. Unlike its time, they are the same on every machine. */
  void ended(Turn turn, long work) {
    if (turn == Turn.USUAL) {
      usualWork.accept(work);
    } else if (usualWork.getSum() > 0 && work > usualWork.getAverage()) {
      used.merge(turn, Math.min(work / usualWork.getAverage(), MOST_PER_TRIAL) - 1, Double::sum);
    }
  }
}
