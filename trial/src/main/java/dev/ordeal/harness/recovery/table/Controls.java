package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.walk.WalkStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What is known of the tests themselves: whether they keep passing without a fault, and can fail.
 * Beside other copies, one gets no fault and runs the tests whenever something has happened.
 */
final class Controls {
  private final List<WalkStep.WatchSuite> passed = new ArrayList<>();
  private boolean canTestsFail;
  private boolean haveTestsFailed;
  private boolean doubtsTests;

  /** The runs that the copy without faults has passed, and the number that it must reach. */
  private int runs;

  private int wantedRuns;
  private boolean isRunning;

  /** How many of those runs each failure needs. */
  private final Map<Job, Integer> upheldAt = new HashMap<>();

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

  /** Asks the copy without faults for a run that begins from now on. */
  void wantRun() {
    wantedRuns = Math.max(wantedRuns, nextRun());
  }

  private int nextRun() {
    return runs + (isRunning ? 2 : 1);
  }

  boolean owesRun() {
    return runs < wantedRuns;
  }

  /** Returns whether a failure is only waiting for runs of the copy without faults. */
  boolean delaysFailure() {
    return upheldAt.values().stream().anyMatch(needed -> runs < needed);
  }

  void learn(Report report) {
    if (report.job() instanceof Job.Control control) {
      passed.add(control.watch());
    } else if (report.job() instanceof Job.StopAll) {
      canTestsFail = true;
    } else if (!report.isPass()) {
      int needed = Math.max(nextRun(), report.control().runs());
      upheldAt.put(report.job(), needed);
      wantedRuns = Math.max(wantedRuns, needed);
    } else {
      doubtsTests |= report.result().passedInFault() && !haveTestsFailed;
    }
  }

  /**
   * Returns the jobs that must pass before a trial's result is believed.
   *
   * @param hasControlCopy whether a copy without faults has run beside it
   */
  List<Job> missing(Report trial, boolean hasControlCopy) {
    WalkStep.WatchSuite watch = trial.control();
    List<Job> jobs = new ArrayList<>();
    if (hasControlCopy && runs < upheldAt.getOrDefault(trial.job(), 0)) {
      jobs.add(new Job.OneRun());
    }
    // Single runs of the tests say nothing of items.
    if ((!hasControlCopy || watch.items() > 0)
        && passed.stream().noneMatch(each -> each.covers(watch))) {
      jobs.add(new Job.Control(watch));
    }
    if (!canTestsFail) {
      jobs.add(new Job.StopAll());
    }
    return jobs;
  }
}
