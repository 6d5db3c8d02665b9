package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.Baseline;
import dev.ordeal.harness.walk.WalkStep;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Estimates how long a table still takes, from the trials that run and those that are expected.
 *
 * @param takesTurns whether only one copy can run the tests at a time
 */
record TimeLeft(TableCells cells, Baseline baseline, boolean takesTurns) {
  /** A trial that has run for some time. */
  record Running(Job.OfCell job, Duration elapsed) {}

  /** Gives each expected trial to the one of these many copies that is free first. */
  Duration of(List<Running> running, int copies) {
    PriorityQueue<Duration> freeIn = new PriorityQueue<>();
    for (Running each : running) {
      Duration rest = length(each.job()).minus(each.elapsed());
      // A trial that is overdue still has to see its tests keep passing.
      freeIn.add(rest.isNegative() ? baseline.watchLength() : rest);
    }
    while (freeIn.size() < copies) {
      freeIn.add(baseline.startLength());
    }
    List<Job.OfCell> expected = cells.outlook();
    expected.forEach(job -> freeIn.add(freeIn.remove().plus(length(job))));
    if (takesTurns) {
      // Those that run have had half of their turns, on average.
      freeIn.add(
          baseline.runsOfWatch().multipliedBy(2L * expected.size() + running.size()).dividedBy(2));
    }
    return Collections.max(freeIn);
  }

  private Duration length(Job.OfCell job) {
    long waits =
        job.steps().stream()
            .mapToLong(step -> step instanceof WalkStep.Wait wait ? wait.nanos() : 0)
            .sum();
    Duration failing =
        cells.isInDoubt(cells.of(job))
            ? job.kind().patience().of(cells.limit(), baseline)
            : Duration.ZERO;
    return baseline.watchLength().plusNanos(waits).plus(failing);
  }
}
