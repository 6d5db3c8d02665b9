package dev.ordeal.harness.recovery.table;

import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryResult.Outcome;
import dev.ordeal.harness.recovery.RecoveryTrials;
import dev.ordeal.harness.recovery.RecoveryTrials.Cell;
import dev.ordeal.harness.recovery.RecoveryTrials.Round;
import dev.ordeal.harness.recovery.table.Job.Kind;
import dev.ordeal.harness.walk.WalkStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides what runs next for a recovery table: cells, their repeats and controls. It hears how each
 * job has ended, and does no I/O. Not thread-safe.
 */
public final class TablePlanner {
  /** Hears what the planner has decided. */
  public interface Listener {
    default void say(String words) {}

    /** Hears a cell's result, and the trial that has shown it. */
    default void settled(Cell cell, RecoveryResult result, Report trial) {}
  }

  private final RecoveryTrials trials;
  private final Duration limit;
  private final Listener listener;
  private final List<CellTrials> cells;
  private final Set<Cell> failed = new HashSet<>();
  private final List<WalkStep.WatchSuite> controls = new ArrayList<>();
  private boolean canTestsFail;
  private boolean haveTestsFailed;

  /** Whether the tests have missed an outage, and all faults before it. */
  private boolean doubtsTests;

  private boolean takesCells = true;
  private int laterTrial;

  /** Plans a table whose stack gets this limit to recover. */
  public TablePlanner(RecoveryTrials trials, Duration limit, Listener listener) {
    this.trials = trials;
    this.limit = limit;
    this.listener = listener;
    cells = trials.cells().stream().map(CellTrials::new).toList();
  }

  /** Begins no further cell. Those that have begun still get all their trials. */
  public void takeNoMoreCells() {
    takesCells = false;
  }

  public void testsFailed() {
    haveTestsFailed = true;
  }

  public boolean needsCopy() {
    return choose(List.of()).isPresent();
  }

  /** Returns the next job of a copy that has passed these. Without one, the copy is removed. */
  public Optional<Job> next(List<Job> passed) {
    Optional<Job> job = choose(passed);
    job.ifPresent(chosen -> begin(chosen, served(passed)));
    return job;
  }

  /**
   * Returns the next trial for a place where each has a fresh stack and its own {@link #controlOf}.
   * Once the table is full, these are the later rounds, which leave out the cells that have failed.
   */
  public Job.OfCell nextTrial() {
    Job.OfCell job =
        repeats()
            .findFirst()
            .or(() -> waiting().findFirst().map(cell -> job(cell, Kind.ALONE)))
            .orElseGet(this::laterTrial);
    begin(job, List.of());
    return job;
  }

  private Job.OfCell laterTrial() {
    while (List.of(Round.IDLE, Round.UNDISTURBED).contains(trials.round(laterTrial))
        || (failed.contains(trials.cell(laterTrial)) && failed.size() < cells.size())) {
      laterTrial++;
    }
    return trial(laterTrial++);
  }

  /** Returns the job of a numbered trial on a fresh stack. */
  public Job.OfCell trial(int number) {
    Kind kind = trials.round(number) == Round.UNDISTURBED ? Kind.UNDISTURBED : Kind.ALONE;
    return new Job.OfCell(number, kind, job(of(trials.cell(number)), kind).steps());
  }

  /** Returns what must pass on a stack without faults, before a trial's result is believed. */
  public List<Job> controlOf(Report trial) {
    List<Job> jobs = new ArrayList<>();
    if (controls.stream().noneMatch(each -> each.covers(trial.control()))) {
      jobs.add(new Job.Control(trial.control()));
    }
    if (!canTestsFail) {
      jobs.add(new Job.StopAll());
    }
    return jobs;
  }

  private Optional<Job> choose(List<Job> passed) {
    boolean isFresh = served(passed).isEmpty();
    Optional<Job> urgent =
        Stream.concat(repeats(), proofs().flatMap(proof -> controlOf(proof).stream())).findFirst();
    if (urgent.isPresent()) {
      return urgent.filter(job -> passed.isEmpty() || job instanceof Job.StopAll);
    }
    Optional<CellTrials> cell =
        waiting().min(Comparator.comparing(this::hasFailedService)).filter(any -> takesCells);
    if (cell.isPresent() && controls.isEmpty()) {
      return Optional.of(new Job.Control(WalkStep.WatchSuite.USUAL));
    }
    if (!canTestsFail && (doubtsTests || cell.isEmpty()) && !controls.isEmpty()) {
      return Optional.of(new Job.StopAll());
    }
    return cell.filter(each -> isFresh || !hasFailedService(each))
        .map(each -> job(each, hasFailedService(each) ? Kind.ALONE : Kind.SHARED));
  }

  private List<Cell> served(List<Job> passed) {
    return passed.stream()
        .flatMap(
            job ->
                job instanceof Job.OfCell trial
                    ? faultsOf(of(trials.cell(trial.number())), trial.kind()).stream()
                    : Stream.empty())
        .toList();
  }

  private static List<Cell> faultsOf(CellTrials cell, Kind kind) {
    return Stream.concat(
            cell.earlier().stream().filter(any -> kind == Kind.AFTER_EARLIER),
            Stream.of(cell.cell()))
        .toList();
  }

  private Stream<CellTrials> waiting() {
    return cells.stream().filter(cell -> !cell.hasBegun());
  }

  private Stream<CellTrials> open() {
    return cells.stream().filter(CellTrials::isOpen);
  }

  private boolean hasFailedService(CellTrials cell) {
    return cells.stream()
        .anyMatch(
            other -> other.hasFailed() && other.cell().service().equals(cell.cell().service()));
  }

  private Stream<Job.OfCell> repeats() {
    return open()
        .flatMap(
            cell ->
                cell.next(limit) instanceof CellTrials.Try next && !cell.hasBegun(next.kind())
                    ? Stream.of(job(cell, next.kind()))
                    : Stream.empty());
  }

  /** Returns the trials that only lack their control. */
  private Stream<Report> proofs() {
    return open()
        .flatMap(
            cell ->
                cell.next(limit) instanceof CellTrials.Believe proof
                    ? Stream.of(proof.report())
                    : Stream.empty());
  }

  private Job.OfCell job(CellTrials cell, Kind kind) {
    int number = trials.cells().indexOf(cell.cell());
    return kind == Kind.UNDISTURBED
        ? new Job.OfCell(
            trials.undisturbed(number), kind, trials.undisturbedSteps(cell.cell(), limit))
        : new Job.OfCell(number, kind, trials.inTurn(faultsOf(cell, kind)));
  }

  private CellTrials of(Cell cell) {
    return cells.stream().filter(each -> each.cell().equals(cell)).findFirst().orElseThrow();
  }

  private void begin(Job job, List<Cell> served) {
    if (job instanceof Job.OfCell trial) {
      CellTrials cell = of(trials.cell(trial.number()));
      if (cell.hasBegun()) {
        listener.say(
            cell.name()
                + switch (trial.kind()) {
                  case SHARED, ALONE -> ": suspected, and repeated on a fresh stack now";
                  case AFTER_EARLIER -> ": passed alone, and repeated after the earlier faults now";
                  case UNDISTURBED ->
                      ": no restart helped; repeating it with no test near the fault";
                });
      }
      cell.begin(trial.kind(), served);
    } else if (job instanceof Job.Control && !controls.isEmpty()) {
      listener.say("running the tests as often on a fresh stack without any fault");
    }
  }

  /** Hears how a job has ended, unless it has shown that the tests can judge nothing. */
  public void learn(Report report) {
    if (report.job() instanceof Job.OfCell trial) {
      learnOfCell(trial, report);
    } else if (report.job() instanceof Job.Control control) {
      controls.add(control.watch());
    } else {
      canTestsFail = true;
    }
    open().toList().forEach(this::settleIfDecided);
  }

  private void learnOfCell(Job.OfCell trial, Report report) {
    CellTrials cell = of(trials.cell(trial.number()));
    Round round = trials.round(trial.number());
    if (round == Round.WITH_ANOTHER) {
      return;
    }
    if (report.result().outcome().isFailure()) {
      failed.add(cell.cell());
    }
    if (round.compareTo(Round.UNDISTURBED) > 0) {
      if (report.result().outcome() == Outcome.UNCLEAR && !cell.hasBegun(Kind.UNDISTURBED)) {
        cell.reopen(report);
      }
      return;
    }
    doubtsTests |= report.result().passedInFault() && !haveTestsFailed;
    cell.add(trial.kind(), report);
    if (trial.kind() == Kind.AFTER_EARLIER) {
      cell.failedEarlier(report).ifPresent(earlier -> of(earlier).reopen(report));
    }
  }

  private void settleIfDecided(CellTrials cell) {
    CellTrials.Next next = cell.next(limit);
    if (next instanceof CellTrials.Doubt doubt) {
      String words = "It failed once, but not on a fresh stack. " + doubt.once().result().words();
      settle(cell, RecoveryResult.of(Outcome.UNCLEAR, words), doubt.once());
    } else if (next instanceof CellTrials.Believe proof
        && (proof.report().isPass() || controlOf(proof.report()).isEmpty())) {
      settle(cell, proof.report().result(), proof.report());
    }
  }

  private void settle(CellTrials cell, RecoveryResult result, Report trial) {
    cell.settle(result.outcome());
    listener.settled(cell.cell(), result, trial);
  }

  /** Returns the cell that was being decided, or else the next one. */
  public Cell presentCell() {
    return Stream.of(open(), waiting(), cells.stream())
        .flatMap(some -> some)
        .findFirst()
        .orElseThrow()
        .cell();
  }

  public List<String> suspicions() {
    return cells.stream().flatMap(cell -> cell.suspicion().stream()).toList();
  }
}
