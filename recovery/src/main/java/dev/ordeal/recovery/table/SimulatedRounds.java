package dev.ordeal.recovery.table;

import dev.ordeal.recovery.table.Job.Kind;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.RecoveryTrials.Round;
import dev.ordeal.runner.cells.ServiceFault;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Numbers the trials of a {@link TablePlanner} for the simulator, where each has a fresh stack and
 * its own control. Once the table is full, the later rounds follow. Not thread-safe.
 */
public final class SimulatedRounds {
  private final RecoveryTrials trials;
  private final TablePlanner planner;
  private final Set<Question> failed = new HashSet<>();
  private int laterTrial;

  /** Plans a table whose stack gets this long to recover. */
  public SimulatedRounds(RecoveryTrials trials, Duration limit) {
    this.trials = trials;
    planner = new TablePlanner(limit, command -> {});
    // A slow search ends soon after the main faults, so the day comes before the other columns.
    planner.plan(
        trials,
        trials.cells().stream()
            .sorted(
                Comparator.comparing((RecoveryTrials.Cell cell) -> !cell.fault().isMain())
                    .thenComparing(cell -> cell.fault() != ServiceFault.DAY))
            .toList());
  }

  /**
   * Returns the number of the next trial. The later rounds leave out the cells that have failed.
   */
  public int next() {
    int number =
        planner
            .repeats()
            .findFirst()
            .or(() -> planner.waiting().findFirst().map(cell -> cell.trial(Kind.ALONE)))
            .map(this::numberOf)
            .orElseGet(this::laterTrial);
    planner.begin(trial(number), List.of());
    return number;
  }

  private int numberOf(Job.Trial trial) {
    int number = trials.cells().indexOf(trial.question().fault().cell().orElseThrow());
    return trial.kind() == Kind.UNDISTURBED ? trials.undisturbed(number) : number;
  }

  private Question question(int number) {
    return planner.find(trials.cell(number)).orElseThrow();
  }

  private Job.Trial trial(int number) {
    return question(number)
        .trial(trials.round(number) == Round.UNDISTURBED ? Kind.UNDISTURBED : Kind.ALONE);
  }

  private int laterTrial() {
    while (List.of(Round.IDLE, Round.UNDISTURBED).contains(trials.round(laterTrial))
        || (trials.cell(laterTrial).isFirstStart() && !trials.round(laterTrial).hasOneFault())
        || (isSpent(question(laterTrial)) && !planner.all().allMatch(this::isSpent))) {
      laterTrial++;
    }
    return laterTrial++;
  }

  /** Returns whether further trials of a cell are unlikely to show anything new. */
  private boolean isSpent(Question cell) {
    return failed.contains(cell)
        || (cell.isFirstStart()
            && (cell.answer().isEmpty() || planner.alike(cell).anyMatch(failed::contains)));
  }

  /** Returns what must pass on a stack without faults, before a trial's result is believed. */
  public List<Job> controlOf(int number, RecoveryResult result) {
    return planner
        .controls()
        .missing(Report.of(trial(number), result), /* hasControlCopy= */ false);
  }

  /** Hears that a job of {@link #controlOf} has passed. */
  public void passed(Job control, RecoveryResult result) {
    planner.learn(Report.of(control, result));
    planner.settle(/* hasControlCopy= */ false);
  }

  public void learn(int number, RecoveryResult result, boolean tookEffect) {
    Round round = trials.round(number);
    Question cell = question(number);
    Report report = new Report(trial(number), List.of(result), tookEffect, Optional.empty());
    if (result.outcome().isFailure() && round != Round.WITH_ANOTHER) {
      failed.add(cell);
    }
    if (round.compareTo(Round.UNDISTURBED) <= 0) {
      planner.learn(report);
    } else if (round != Round.WITH_ANOTHER
        && result.otherCause() == OtherCause.LEFTOVERS
        && !cell.hasBegun(Kind.UNDISTURBED)
        && !cell.isFirstStart()) {
      cell.reopen(Kind.ALONE, report);
    }
    planner.settle(/* hasControlCopy= */ false);
  }
}
