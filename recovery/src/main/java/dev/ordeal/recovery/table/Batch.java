package dev.ordeal.recovery.table;

import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;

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

  /** Returns whether tests of this length are to run before any further job. */
  boolean isDue(long nowNanos, long runNanos) {
    return !passes.isEmpty()
        && (nowNanos - sinceNanos >= Math.max(LEAST_NANOS, RUNS * runNanos)
            || passes.stream().anyMatch(pass -> questionOf(pass).largestBatch() <= passes.size()));
  }

  /** Returns whether it has a fault of this service, action or pair of services. */
  boolean has(String target) {
    return passes.stream().anyMatch(pass -> questionOf(pass).fault().target().equals(target));
  }

  /**
   * Returns whether the tests must run before a job. Its restart of another service could repair
   * what only they would see, and nothing can follow an action or the stop of the stack.
   */
  boolean endsBefore(Job job) {
    if (passes.isEmpty() || !(job instanceof Job.Trial trial)) {
      return !passes.isEmpty();
    }
    Question next = trial.question();
    return next.isCall()
        ? !passes.getFirst().job().isOfCalls()
            || next.fault().steps().stream()
                .anyMatch(step -> step instanceof WalkStep.BreakCall call && call.restartsCaller())
        : next.isAction() || !has(next.fault().target());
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
