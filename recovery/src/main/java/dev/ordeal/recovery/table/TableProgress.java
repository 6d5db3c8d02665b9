package dev.ordeal.recovery.table;

import dev.ordeal.report.search.Diagnosis;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How far a search of real copies is.
 *
 * @param activity says what the copies are doing
 * @param left empty until the tests have passed
 * @param pending the failures that are understood, and whose long wait still runs
 */
public record TableProgress(
    String activity, Optional<Range> left, Set<Running> running, List<Diagnosis> pending) {
  /** A cell that has a trial on some copy. */
  public record Running(String service, String fault) {}

  /**
   * How long a search may still take.
   *
   * @param hasSuspicion whether that depends on a failure that may still need its long wait
   */
  public record Range(Duration least, Duration most, boolean hasSuspicion) {
    public String words() {
      long from = least.toMinutes();
      long to = most.minusNanos(1).toMinutes() + 1;
      return (from == 0 ? "up to " : from + " to ")
          + Math.max(from + 1, to)
          + " min left"
          + (hasSuspicion ? ", depending on a suspected failure" : "");
    }
  }
}
