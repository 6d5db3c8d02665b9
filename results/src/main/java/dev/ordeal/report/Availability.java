package dev.ordeal.report;

import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.LongPredicate;

/**
 * The availability of the system without faults, and before, during and after each fault.
 *
 * <p>An operation counts at the time of its invocation. An operation that hangs therefore counts
 * against the period in which the client asked, not against a later fault. A fault lasts from the
 * beginning of its injection to the end of its healing, both included, or else to the end of the
 * trial.
 *
 * @param all every operation
 * @param outsideFaults the operations invoked while no fault was in force
 * @param underFaults the operations invoked during at least one fault
 * @param faults the faults, in the order in which their injection began
 */
public record Availability(
    OperationCounts all,
    OperationCounts outsideFaults,
    OperationCounts underFaults,
    List<FaultAvailability> faults) {

  /** The length of the periods before and after a fault, in nanoseconds: five seconds. */
  public static final long MARGIN_NANOS = 5_000_000_000L;

  /** For longer than this, clients only ask nothing if the trial makes them rest. */
  private static final long REST_NANOS = 1_000_000_000L;

  /** Copies the faults. */
  public Availability {
    faults = List.copyOf(faults);
  }

  /** Computes the figures of a history. */
  public static Availability of(History history) {
    return of(RecordedHistory.of(history));
  }

  /** Computes the figures of a history that was read already. */
  public static Availability of(RecordedHistory recording) {
    return new Computation(recording).availability();
  }

  /** Returns the most important figures in one line, for a terminal. */
  public String line() {
    StringBuilder line = new StringBuilder("Success rate: ");
    line.append(Quantities.percent(outsideFaults.okRate())).append(" without faults");
    if (!faults.isEmpty()) {
      line.append(", ").append(Quantities.percent(underFaults.okRate())).append(" during faults");
      OptionalDouble recovery = slowestRecoverySeconds();
      if (recovery.isPresent()) {
        line.append(". Recovery: ").append(Quantities.seconds(recovery));
      }
    }
    return line.toString();
  }

  /**
   * Returns the longest time from the end of a healing to the first success of an operation invoked
   * after it, in seconds: infinite if there was none, nothing if no fault was healed. A rest of all
   * clients does not count.
   */
  public OptionalDouble slowestRecoverySeconds() {
    return faults.stream()
        .filter(fault -> fault.fault().healed())
        .mapToLong(FaultAvailability::firstOkAfterHealNanos)
        .mapToDouble(nanos -> nanos == FaultWindow.NEVER ? Double.POSITIVE_INFINITY : nanos / 1e9)
        .max();
  }

  /** Computes the figures of one history. */
  private static final class Computation {
    private final OperationColumns operations;
    private final List<FaultWindow> windows;
    private final long endNanos;
    private final FaultIntervals faultIntervals;

    Computation(RecordedHistory recording) {
      operations = recording.operations();
      windows = recording.faults();
      endNanos = recording.endNanos();
      faultIntervals = new FaultIntervals(windows, endNanos);
    }

    Availability availability() {
      long outsideNanos = faultIntervals.nanosOutside(0, endNanos);
      List<FaultAvailability> faults = new ArrayList<>();
      windows.forEach(window -> faults.add(fault(window)));
      return new Availability(
          tally(0, operations.size(), invoked -> true, endNanos),
          tally(0, operations.size(), invoked -> !faultIntervals.contains(invoked), outsideNanos),
          tally(0, operations.size(), faultIntervals::contains, endNanos - outsideNanos),
          faults);
    }

    private FaultAvailability fault(FaultWindow window) {
      long begin = window.beginNanos();
      long end = window.endNanos(endNanos);
      boolean healed = window.healed();
      return new FaultAvailability(
          window,
          outside(Math.max(0, begin - MARGIN_NANOS), begin),
          tally(
              operations.firstInvokedFrom(begin),
              operations.firstInvokedFrom(end + 1),
              invoked -> true,
              end - begin),
          healed
              ? outside(end, Math.min(end + MARGIN_NANOS, endNanos))
              : new OperationCounts(0, 0, 0, 0, 0),
          firstOk(begin),
          healed ? recovery(end) : FaultWindow.NEVER,
          longestWithoutOk(begin, end));
    }

    /**
     * Counts the operations invoked in a period, both ends included, while no fault was in force.
     */
    private OperationCounts outside(long fromNanos, long toNanos) {
      return tally(
          operations.firstInvokedFrom(fromNanos),
          operations.firstInvokedFrom(toNanos + 1),
          invoked -> !faultIntervals.contains(invoked),
          faultIntervals.nanosOutside(fromNanos, toNanos));
    }

    private OperationCounts tally(int from, int to, LongPredicate counts, long nanos) {
      OperationCounter counter = new OperationCounter();
      for (int i = from; i < to; i++) {
        long invoked = operations.invoked(i);
        if (counts.test(invoked)) {
          counter.add(
              operations.kind(i), operations.node(i), faultIntervals.phase(invoked), busyNanos(i));
        }
      }
      return counter.counts(nanos);
    }

    /** Returns the time from an invocation to the next, without a rest of all clients. */
    private long busyNanos(int index) {
      long next = index + 1 < operations.size() ? operations.invoked(index + 1) : endNanos;
      long completed = Math.min(operations.completed(index), endNanos);
      return (next - completed > REST_NANOS ? completed : next) - operations.invoked(index);
    }

    /** Returns the time to the first success of an operation invoked since then. */
    private long firstOk(long sinceNanos) {
      long earliest = OperationColumns.NEVER;
      for (int i = operations.firstInvokedFrom(sinceNanos);
          i < operations.size() && operations.invoked(i) < earliest;
          i++) {
        if (operations.kind(i) == CompletionKind.OK) {
          earliest = Math.min(earliest, operations.completed(i));
        }
      }
      return earliest == OperationColumns.NEVER ? FaultWindow.NEVER : earliest - sinceNanos;
    }

    /** Returns the time from a healing to the first success, without a rest of all clients. */
    private long recovery(long healedNanos) {
      long nanos = firstOk(healedNanos);
      if (nanos == FaultWindow.NEVER || nanos <= REST_NANOS) {
        return nanos;
      }
      int next = operations.firstInvokedFrom(healedNanos);
      long idleSince = healedNanos;
      for (int i = 0; i < next; i++) {
        idleSince = Math.max(idleSince, operations.completed(i));
      }
      long rest = operations.invoked(next) - idleSince;
      return rest > REST_NANOS ? nanos - rest : nanos;
    }

    private long longestWithoutOk(long begin, long end) {
      long longest = 0;
      long last = begin;
      for (int nth = operations.firstCompletedFrom(begin); nth < operations.completions(); nth++) {
        int operation = operations.completedAs(nth);
        long completed = operations.completed(operation);
        if (completed > end) {
          break;
        }
        if (operations.kind(operation) == CompletionKind.OK) {
          longest = Math.max(longest, completed - last);
          last = completed;
        }
      }
      return Math.max(longest, end - last);
    }
  }
}
