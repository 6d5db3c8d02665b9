package dev.ordeal.recovery;

import dev.ordeal.model.Next;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;

/** Watches a stack without any fault. Every run must pass, or the tests are not fit to judge. */
public final class ControlRule implements Rule {
  /** Tests that fail this often in a row are not just flaky. */
  public static final int LASTING = 5;

  private final int runs;
  private final long nanos;
  private final long fromNanos;
  private final List<Observation> failed = new ArrayList<>();
  private int passed;

  /** Creates a rule that watches as the step asks, and at least as long as after a fault. */
  public ControlRule(Baseline baseline, WalkStep.WatchSuite step, long fromNanos) {
    this(
        Math.max(step.runs(), 1 + Watch.usualRuns(baseline.runNanos())),
        Math.max(step.nanos(), RecoveryResult.WATCH_NANOS),
        fromNanos);
  }

  /** Creates a rule that spreads just these runs over a time. */
  public ControlRule(int runs, long nanos, long fromNanos) {
    this.runs = runs;
    this.nanos = nanos;
    this.fromNanos = fromNanos;
  }

  @Override
  public Next after(Observation run) {
    if (!run.endings().isEmpty()) {
      return unfit(
          "A service ends without any fault: %s. If it is meant to run once and exit, name it in --set jobs."
              .formatted(run.problem()));
    }
    if (!run.isGood()) {
      failed.add(run);
      return failed.size() < LASTING
          ? new RunAt(run.endedNanos() + Watch.SECOND)
          : unfit(
              "The tests are rate-limited or use something up, since they passed at first and then kept failing without any fault: %s."
                  .formatted(failed.get(0).problem()));
    }
    if (!failed.isEmpty()) {
      return new Done(flaky(failed.get(0)));
    }
    passed++;
    return passed < runs
        ? new RunAt(fromNanos + passed * (nanos / (runs - 1)))
        : new Done(
            RecoveryResult.of(
                Outcome.RECOVERED,
                "The tests passed %s times without any fault.".formatted(passed)));
  }

  /** Returns whether it has decided because the tests keep failing while all services run. */
  public boolean haveTestsKeptFailing() {
    return failed.size() >= LASTING;
  }

  /** Returns the result of tests that have passed again after this run without a fault. */
  public static RecoveryResult flaky(Observation failed) {
    return RecoveryResult.of(
        Outcome.UNUSABLE_TESTS,
        "The tests are flaky, since they failed and passed again without any fault: %s."
            .formatted(failed.problem()),
        OtherCause.FLAKY_TESTS);
  }

  /** Judges a run with these services stopped. */
  public static RecoveryResult whileDown(Observation run, List<String> stopped) {
    return run.testError().isPresent()
        ? RecoveryResult.of(Outcome.RECOVERED, "The tests fail while the stack is down.")
        : RecoveryResult.of(
            Outcome.CANNOT_FAIL,
            "The tests are unable to fail, since they passed with %s stopped. Choose tests that use the stack, and that exit with an error when it is down."
                .formatted(String.join(", ", stopped)));
  }

  private static Next unfit(String words) {
    return new Done(RecoveryResult.of(Outcome.UNUSABLE_TESTS, words));
  }
}
