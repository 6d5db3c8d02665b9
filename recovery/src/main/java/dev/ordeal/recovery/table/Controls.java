package dev.ordeal.recovery.table;

import dev.ordeal.recovery.Baseline;
import dev.ordeal.recovery.Observation;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.walk.WalkStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What is known of the tests themselves: whether they keep passing without a fault, and can fail.
 * Beside other copies, one gets no fault and runs the tests whenever something has happened.
 */
final class Controls {
  /**
   * Tests that fail one run in thirty pass this many in a row less than once in a hundred tries.
   */
  private static final int STEADY_RUNS = 150;

  private static final Duration LONGEST_STEADY_RUNS = Duration.ofSeconds(90);

  /** Errors that come and go are a finding only if the tests pass this many times as often. */
  private static final int TIMES_AS_OFTEN = 4;

  private final List<WalkStep.WatchSuite> passed = new ArrayList<>();
  private int steadyRuns = STEADY_RUNS;
  private boolean canTestsFail;
  private boolean haveTestsFailed;
  private boolean doubtsTests;

  /** The runs that the copy without faults has passed, and the number that it must reach. */
  private int runs;

  private int wantedRuns;
  private boolean isRunning;
  private boolean hasTraffic = true;

  /** How many of those runs the result of each trial needs. */
  private final Map<Job, Integer> upheldAt = new HashMap<>();

  /** Returns how often tests of this length must pass in a row, to show that they are not flaky. */
  static int steadyRuns(long runNanos) {
    return (int) Math.min(STEADY_RUNS, LONGEST_STEADY_RUNS.toNanos() / Math.max(1, runNanos));
  }

  void started(Baseline first) {
    steadyRuns = steadyRuns(first.runNanos());
  }

  boolean hasAny() {
    return !passed.isEmpty();
  }

  boolean canTestsFail() {
    return canTestsFail;
  }

  /** Returns whether the tests have missed an outage, and all faults before it. */
  boolean doubtsTests() {
    return doubtsTests;
  }

  void observed(Observation run, boolean isOfControlCopy) {
    haveTestsFailed |= run.testError().isPresent();
    runs += isOfControlCopy && run.isGood() ? 1 : 0;
  }

  void setRunning(boolean isControlCopyBusy) {
    isRunning = isControlCopyBusy;
  }

  /** Hears that the copy without faults may end its traffic. A cell then needs another control. */
  void loseTraffic() {
    hasTraffic = false;
  }

  /** Asks the copy without faults for a run that begins from now on. */
  void wantRun() {
    wantedRuns = Math.max(wantedRuns, nextRun());
  }

  /** Asks it for enough runs to show whether the tests are flaky. */
  void wantSteadyRuns() {
    wantedRuns = Math.max(wantedRuns, steadyRuns);
  }

  private int nextRun() {
    return runs + (isRunning ? 2 : 1);
  }

  boolean needsRun() {
    return runs < wantedRuns;
  }

  /** Returns whether it needs more than one further run, as when the tests may be flaky. */
  boolean needsManyRuns() {
    return runs + 2 < wantedRuns;
  }

  void learn(Report report) {
    if (report.job() instanceof Job.Control control) {
      passed.add(control.watch());
    } else if (report.job() instanceof Job.StopAll) {
      canTestsFail = true;
    } else if (isNeededBy(report)) {
      int needed = Math.max(nextRun(), watchFor(report).runs());
      upheldAt.put(report.job(), needed);
      wantedRuns = Math.max(wantedRuns, needed);
    } else if (!report.job().isOfCalls()) {
      doubtsTests |= report.result().passedInFault() && !haveTestsFailed;
    }
  }

  /** Returns whether a result says anything against the stack, and so waits for its control. */
  static boolean isNeededBy(Report trial) {
    return (!trial.isPass() && !trial.isInVain()) || trial.isUnsteady();
  }

  /** Returns what must pass without faults, to match all runs of the tests in a trial. */
  private WalkStep.WatchSuite watchFor(Report trial) {
    WalkStep.WatchSuite watch =
        trial.isPass()
            ? WalkStep.WatchSuite.USUAL
            : trial.results().stream()
                .map(RecoveryResult::control)
                .reduce(WalkStep.WatchSuite::plus)
                .orElseThrow();
    int ofFinding = trial.finding().isPresent() ? TIMES_AS_OFTEN * trial.result().runs() : 0;
    return trial.isUnsteady()
        ? new WalkStep.WatchSuite(
            Math.max(watch.runs(), Math.max(steadyRuns, Math.min(2 * STEADY_RUNS, ofFinding))),
            watch.nanos(),
            watch.items())
        : watch;
  }

  /**
   * Returns the jobs that must pass before a trial's result is believed.
   *
   * @param hasControlCopy whether a copy without faults has run beside it
   */
  List<Job> missing(Report trial, boolean hasControlCopy) {
    WalkStep.WatchSuite watch = watchFor(trial);
    List<Job> jobs = new ArrayList<>();
    if (hasControlCopy && runs < upheldAt.getOrDefault(trial.job(), 0)) {
      jobs.add(new Job.OneRun());
    }
    // Single runs of the tests say nothing of items.
    if ((!hasControlCopy || watch.items() > 0 || !(hasTraffic || trial.job().isOfCalls()))
        && passed.stream().noneMatch(each -> each.covers(watch))) {
      jobs.add(new Job.Control(watch));
    }
    if (!canTestsFail) {
      jobs.add(new Job.StopAll());
    }
    return jobs;
  }
}
