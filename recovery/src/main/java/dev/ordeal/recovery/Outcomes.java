package dev.ordeal.recovery;

import dev.ordeal.report.search.UserImpact;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What became of the requests, or of the runs of the tests, around a fault.
 *
 * @param samples in the order of their beginning
 * @param kinds how many different requests take turns. A fault may fail only one of them
 */
public record Outcomes(UserImpact.Source source, List<Sample> samples, int kinds) {
  private static final long MILLI = 1_000_000;
  private static final long LEAD_NANOS = 3 * Watch.SECOND;
  private static final int MOST_SLICES = 120;

  /** How a request has ended. */
  public enum Fate {
    ANSWERED,
    /** It hung, and then got its usual answer. */
    LATE,
    UNANSWERED,
    FAILED
  }

  /** One request. */
  public record Sample(long beganNanos, long endedNanos, Fate fate) {
    public boolean isError() {
      return fate == Fate.UNANSWERED || fate == Fate.FAILED;
    }
  }

  /** Sums up what has happened since shortly before a fault. */
  UserImpact since(long faultNanos, List<UserImpact.Mark> marks) {
    List<Sample> shown =
        samples.stream().filter(each -> each.endedNanos >= faultNanos - LEAD_NANOS).toList();
    long lastNanos = shown.stream().mapToLong(Sample::beganNanos).reduce(faultNanos, Math::max);
    long sliceNanos = ((lastNanos - faultNanos) / Watch.SECOND / MOST_SLICES + 1) * Watch.SECOND;
    List<UserImpact.Slice> slices =
        shown.stream()
            .collect(
                Collectors.groupingBy(
                    each -> Math.floorDiv(each.beganNanos - faultNanos, sliceNanos) * sliceNanos,
                    TreeMap::new,
                    Collectors.toList()))
            .entrySet()
            .stream()
            .map(slice -> slice(slice.getKey(), slice.getValue()))
            .toList();
    return new UserImpact(
        source, failingNanos(shown, faultNanos) / MILLI, sliceNanos / MILLI, slices, marks);
  }

  private static UserImpact.Slice slice(long fromNanos, List<Sample> some) {
    int answered = (int) some.stream().filter(each -> each.fate == Fate.ANSWERED).count();
    int failed = (int) some.stream().filter(each -> each.fate == Fate.FAILED).count();
    return new UserImpact.Slice(
        fromNanos / MILLI, answered, some.size() - answered - failed, failed);
  }

  /**
   * Adds up the stretches of trouble. One lasts until the next request is sent, or until a late one
   * is answered, and goes on if another request has trouble before each kind has had its turn.
   */
  private long failingNanos(List<Sample> shown, long faultNanos) {
    long total = 0;
    long countedUntil = faultNanos;
    int answeredInARow = kinds;
    for (int i = 0; i < shown.size(); i++) {
      Sample each = shown.get(i);
      if (each.fate == Fate.ANSWERED || each.endedNanos < faultNanos) {
        answeredInARow++;
        continue;
      }
      long from = answeredInARow < kinds ? countedUntil : Math.max(countedUntil, each.beganNanos);
      long next = i + 1 < shown.size() ? shown.get(i + 1).beganNanos : each.endedNanos;
      countedUntil = Math.max(from, each.fate == Fate.LATE ? each.endedNanos : next);
      total = Math.max(MILLI, total + countedUntil - from);
      answeredInARow = 0;
    }
    return total;
  }
}
