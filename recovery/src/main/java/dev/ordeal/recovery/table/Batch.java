package dev.ordeal.recovery.table;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The passes on one copy that only flows have judged. They count once the tests have passed there
 * after them.
 */
final class Batch {
  private static final long LEAST_NANOS = 60_000_000_000L;

  /** The tests get about a tenth of a copy's time. */
  private static final int RUNS = 10;

  private final List<Report> passes = new ArrayList<>();
  private long sinceNanos;

  void add(Report pass, long nowNanos) {
    sinceNanos = passes.isEmpty() ? nowNanos : sinceNanos;
    passes.add(pass);
  }

  boolean isEmpty() {
    return passes.isEmpty();
  }

  /** Returns how long a copy goes on without tests of this length. */
  static long periodOf(long runNanos) {
    return Math.max(LEAST_NANOS, RUNS * runNanos);
  }

  /** Returns whether tests of this length are to run before any further job. */
  boolean isDue(long nowNanos, long runNanos) {
    return !passes.isEmpty()
        && (nowNanos - sinceNanos >= periodOf(runNanos)
            || passes.stream().anyMatch(pass -> questionOf(pass).largestBatch() <= passes.size()));
  }

  Stream<Fault> faults() {
    return passes.stream().map(pass -> questionOf(pass).fault());
  }

  /** Returns whether the tests must run before a job. */
  boolean endsBefore(Job job) {
    return !passes.isEmpty()
        && (!(job instanceof Job.Trial trial) || trial.question().fault().endsBatch(this));
  }

  static Question questionOf(Report pass) {
    return ((Job.Trial) pass.job()).question();
  }

  /** Empties it, and returns its passes. */
  List<Report> take() {
    List<Report> all = List.copyOf(passes);
    passes.clear();
    return all;
  }
}
