package dev.ordeal.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;

/** The periods of a trial in which at least one fault was in force. */
final class FaultIntervals {
  private final long[] begins;
  private final long[] ends;

  /** When an injection or a healing began or ended, in order. */
  private final long[] changes;

  /** Merges overlapping faults into disjoint periods, which include both ends. */
  FaultIntervals(List<FaultWindow> faults, long trialEndNanos) {
    List<FaultWindow> sorted = new ArrayList<>(faults);
    sorted.sort(Comparator.comparingLong(FaultWindow::beginNanos));
    long[] from = new long[sorted.size()];
    long[] to = new long[sorted.size()];
    int count = 0;
    for (FaultWindow fault : sorted) {
      long end = fault.endNanos(trialEndNanos);
      if (count > 0 && fault.beginNanos() <= to[count - 1]) {
        to[count - 1] = Math.max(to[count - 1], end);
      } else {
        from[count] = fault.beginNanos();
        to[count++] = end;
      }
    }
    begins = Arrays.copyOf(from, count);
    ends = Arrays.copyOf(to, count);
    changes =
        faults.stream()
            .flatMapToLong(fault ->
                LongStream.of(
                    fault.beginNanos(),
                    fault.inForceNanos(),
                    fault.healBeginNanos(),
                    fault.endNanos(trialEndNanos) + 1))
            .distinct()
            .sorted()
            .toArray();
  }

  /**
   * Returns a number for this time, which changes whenever an injection or a healing begins or
   * ends.
   */
  int phase(long nanos) {
    int found = Arrays.binarySearch(changes, nanos);
    return found >= 0 ? found + 1 : -found - 1;
  }

  /** Returns whether a fault was in force at this time. */
  boolean contains(long nanos) {
    int found = Arrays.binarySearch(begins, nanos);
    int period = found >= 0 ? found : -found - 2;
    return period >= 0 && nanos <= ends[period];
  }

  /** Returns the time without faults between two times, in nanoseconds. */
  long nanosOutside(long fromNanos, long toNanos) {
    long outside = Math.max(0, toNanos - fromNanos);
    for (int i = 0; i < begins.length; i++) {
      long overlap = Math.min(ends[i], toNanos) - Math.max(begins[i], fromNanos);
      outside -= Math.max(0, overlap);
    }
    return outside;
  }
}
